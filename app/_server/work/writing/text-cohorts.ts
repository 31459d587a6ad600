/** The open cohorts that a text belongs to, and the review that each of them counts. */
import { earnsPoints } from '#content/course/incident-choice.ts';
import { ownIdOf } from '#content/katas/outage-postmortem/own-incident.ts';
import { decidingReview } from '#content/standing/cohort-count.ts';
import { uuids, type Reading } from '#domain/bulk-sql.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { isOfCohort } from '#domain/work/access/sharing.ts';
import type { ReviewSummary } from '#domain/work/writing/state.ts';
import type { WritingKind } from '#domain/writing/texts.ts';
import type { Attempt, Writing } from '#prisma/generated/client.ts';

/** An open cohort in which a writer is or was a learner. */
export interface WritersCohort {
  id: string;
  name: string;
  accountId: string;
  joinedAt: Date;
  leftAt: Date | null;
  /** The reader instructs it. */
  taught: boolean;
  /** The ids of its own incidents. */
  incidents: string[];
}

export const readWritersCohorts = (
  from: Reading,
  readerId: string,
  writerIds: readonly string[],
): Promise<WritersCohort[]> => from.$queryRaw<WritersCohort[]>`
  select c.id, c.name, l."accountId", l."joinedAt", l."leftAt", i."accountId" is not null as taught,
    array(select id::text from "OwnIncident" where "cohortId" = c.id) as incidents
  from "Membership" l join "Cohort" c on c.id = l."cohortId" and c."closedAt" is null
  left join "Membership" i on i."cohortId" = c.id and i."accountId" = ${readerId}::uuid
    and i.role = 'instructor' and i."leftAt" is null
  where l."accountId" = any(${uuids(writerIds)}) and l.role = 'learner'
  order by c.name, c.id`;

/** Those whose instructors review the text. Only the cohort that set an own incident has its key. */
export function cohortsOf(
  text: { accountId: string; incident: string | null; createdAt: Date },
  among: readonly WritersCohort[],
): WritersCohort[] {
  const own = ownIdOf(text.incident);
  return among.filter(
    (cohort) =>
      cohort.accountId === text.accountId &&
      isOfCohort(cohort, text) &&
      (own === null || cohort.incidents.includes(own)),
  );
}

export const idsOf = (cohorts: readonly { id: string }[]): string[] => cohorts.map(({ id }) => id);

type Versions = readonly { createdAt: Date }[];

/** Of a text's cohorts, those that see no `later` version. None sees one that its writer submitted after leaving. */
export const newestIn = (cohorts: readonly WritersCohort[], later: Versions): WritersCohort[] =>
  cohorts.filter((cohort) => !later.some((version) => isOfCohort(cohort, version)));

/** Those whose points the reader's review would decide. */
export const reviewingIn = (cohorts: readonly WritersCohort[], later: Versions): WritersCohort[] =>
  newestIn(cohorts, later).filter(({ taught }) => taught);

export interface CohortView {
  id: string;
  name: string;
  /** The writer is no longer a member. */
  left: boolean;
  /** The review that it counts, which may be another cohort's. Null if it counts none. */
  review: ReviewSummary | null;
}

/** For the newest version that the cohort sees. `all` is oldest first. */
export function cohortViewOf(
  { id, name, joinedAt, leftAt }: WritersCohort,
  kind: WritingKind,
  all: readonly ReviewSummary[],
): CohortView {
  const reviews = all.filter(({ selfAssessed }) => !selfAssessed);
  const review = decidingReview({ kind, reviews }, { cohortId: id, joinedMs: joinedAt.getTime() }) ?? null;
  return { id, name, left: leftAt !== null, review };
}

/** The ids of those cohorts whose homework gives points for the marks on such a text. */
export async function listMarking(
  from: Reading,
  { kind, kata, incident, attempt }: Pick<Writing, 'kind' | 'kata' | 'incident'> & { attempt: Attempt | null },
  cohortIds: readonly string[],
): Promise<string[]> {
  if (attempt === null || attempt.mode === 'practice') return [];
  const marking: string[] = [];
  for (const id of cohortIds.filter((one) => one !== attempt.examCohortId)) {
    const course = await readCourse(from, id);
    const isMarked = course.assignments.some((one) => one.kata === kata && one.markedText === kind);
    if (isMarked && (incident === null || earnsPoints(course, incident))) marking.push(id);
  }
  return marking;
}
