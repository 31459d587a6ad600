/** Links a platform's course to a cohort, at its instructor's first launch. */
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { type CopySource, listCopySources } from '#server/cohorts/cohort/copy-course.ts';
import { leading } from '#server/cohorts/cohort/roles.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Launch } from './launches.ts';

export interface CohortChoices {
  /** The cohorts that may be linked as they are, with the titles of the courses that each already has. */
  existing: { id: string; name: string; courses: string[] }[];
  sources: CopySource[];
  /** Whether the course is a copy, whose links work only in a copy of their cohort. */
  isCopy: boolean;
  /** That cohort's id, if the platform tells and the actor leads it. */
  original: string | undefined;
}

/** A copied course may share no other course's cohort, so it can never point at last term's. */
export async function listChoices({ message, platformId }: Launch, actor: Actor): Promise<CohortChoices> {
  const cohorts = await database().cohort.findMany({
    where: actor.operator ? {} : { memberships: { some: { accountId: actor.id, ...leading } } },
    include: { platformCourses: true },
    orderBy: { id: 'desc' },
  });
  const original = cohorts.find(({ platformCourses }) =>
    platformCourses.some((one) => one.platformId === platformId && message.course.ancestors.includes(one.context)),
  );
  // Not every platform names a copy's origin, but a course that has our links and no cohort got them somewhere.
  const isCopy = original !== undefined || message.link.key !== null;
  const existing = cohorts
    .filter(({ archivedAt, platformCourses }) => archivedAt === null && !(isCopy && platformCourses.length > 0))
    .map(({ id, name, platformCourses }) => ({ id, name, courses: platformCourses.map(({ title }) => title) }));
  return { existing, sources: await listCopySources(cohorts.map(({ id }) => id)), isCopy, original: original?.id };
}

/** Does nothing if a colleague was faster. Checks no policy. */
export const linkCourse = ({ platformId, message }: Launch, actor: Actor, cohortId: string): Promise<void> =>
  database().$transaction(async (transaction) => {
    const { context, title, columnsUrl } = message.course;
    const data = { platformId, deployment: message.deployment, context, title, columnsUrl, cohortId, dueAt: now() };
    if ((await transaction.platformCourse.createMany({ data, skipDuplicates: true })).count === 0) return;
    await keepChange(transaction, { kind: 'course-linked', detail: { title }, by: actor.id, cohort: cohortId });
  });
