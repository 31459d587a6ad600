/** Links a platform's course to a cohort, at its instructor's first launch of a term. */
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { linksOf } from '#domain/platform/links.ts';
import type { PlatformCourse } from '#prisma/generated/client.ts';
import { type CopySource, listCopySources } from '#server/cohorts/cohort/copy-course.ts';
import { leading } from '#server/cohorts/cohort/roles.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Launch } from './launches.ts';
import type { Message } from './message.ts';

export interface CohortChoices {
  /** The cohorts that may be linked as they are, with the titles of the courses that each already has. */
  existing: { id: string; name: string; courses: string[] }[];
  sources: CopySource[];
  /** The id of the cohort from which a copied or reset course's links came, if the actor leads it. */
  original: string | undefined;
}

/** Only a course that is known to be no copy may share another's cohort, so none can point at last term's. */
export async function listChoices({ message, platformId, course }: Launch, actor: Actor): Promise<CohortChoices> {
  const led = await database().cohort.findMany({
    where: actor.operator ? {} : { memberships: { some: { accountId: actor.id, ...leading } } },
    include: { platformCourses: true },
    orderBy: { id: 'desc' },
  });
  const { ancestors } = message.course;
  const { key } = message.link;
  // After a click on a copied link, any other cohort would leave all of the course's links dead.
  const cohorts: typeof led = [];
  for (const cohort of led)
    if (key === null || linksOf(await readCourse(database(), cohort.id), cohort).some((link) => link.key === key))
      cohorts.push(cohort);
  // A course that was reset is its own ancestor.
  const isAncestor = (one: PlatformCourse) =>
    course ? one.id === course.id : one.platformId === platformId && ancestors?.includes(one.context);
  const original = (cohorts.find((one) => one.platformCourses.some(isAncestor)) ?? (key ? cohorts[0] : null))?.id;
  const isNew = course === null && key === null && ancestors?.length === 0;
  const existing = cohorts
    .filter(({ archivedAt, platformCourses }) => archivedAt === null && (isNew || platformCourses.length === 0))
    .map(({ id, name, platformCourses }) => ({ id, name, courses: platformCourses.map(({ title }) => title) }));
  return { existing, sources: await listCopySources(cohorts.map(({ id }) => id)), original };
}

/** What a launch says about its course. Moodle names no class list until the course has a link, so a gap erases nothing. */
export const courseDetails = ({ course: { title, columnsUrl, membersUrl, endsAt } }: Message) => ({
  title,
  columnsUrl: columnsUrl ?? undefined,
  membersUrl: membersUrl ?? undefined,
  endsAt,
});

/** The course leaves last term's cohort, if it has one. Does nothing if a colleague was faster. Checks no policy. */
export const linkCourse = ({ platformId, message, course }: Launch, actor: Actor, cohortId: string): Promise<void> =>
  database().$transaction(async (transaction) => {
    const { context, title } = message.course;
    const logged = { detail: { title }, by: actor.id };
    if (course) {
      if ((await transaction.platformCourse.deleteMany({ where: { id: course.id } })).count === 0) return;
      await keepChange(transaction, { kind: 'course-unlinked', ...logged, cohort: course.cohortId });
    }
    const theirs = { platformId, deployment: message.deployment, context, ...courseDetails(message) };
    const data = { ...theirs, cohortId, dueAt: now(), passedOver: course?.passedOver };
    if ((await transaction.platformCourse.createMany({ data, skipDuplicates: true })).count === 0) return;
    await keepChange(transaction, { kind: 'course-linked', ...logged, cohort: cohortId });
  });
