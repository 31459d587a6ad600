/** Reads what adjusting needs to know about a cohort's learners, in a fixed number of queries. Checks no policy. */
import { hash } from 'node:crypto';
import type { Assignment } from '#content/course/course.ts';
import type { Course } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';
import { uuids, type Reading } from '#domain/bulk-sql.ts';
import { enrolmentColumns, type EnrolmentRow } from '#domain/grade/read-enrolments.ts';
import { readGrades } from '#domain/grade/read-grades.ts';
import { Prisma } from '#prisma/generated/client.ts';

interface LearnerRow extends EnrolmentRow {
  id: string;
  name: string;
  email: string;
  removed: boolean;
}

export interface Learner extends LearnerRow {
  /** Null if the cohort does not see their work. */
  grades: readonly Grade[] | null;
}

export interface Learners {
  course: Course;
  /** By account id, with every former learner. */
  learners: ReadonlyMap<string, Learner>;
}

/** `among` narrows the learners to some accounts. */
export async function readLearners(reading: Reading, cohortId: string, among?: readonly string[]): Promise<Learners> {
  const { course, learners: graded } = await readGrades(reading, cohortId, among);
  const rows = await reading.$queryRaw<LearnerRow[]>`
    select person.id, person.name, person.email, person."removedAt" is not null as removed, ${enrolmentColumns({ cohortId })}
    from "Membership" m join "Account" person on person.id = m."accountId"
    where m."cohortId" = ${cohortId}::uuid and m.role = 'learner'
      ${among ? Prisma.sql`and m."accountId" = any(${uuids(among)})` : Prisma.empty}`;
  const learners = rows.map((row) => [row.id, { ...row, grades: graded.get(row.id)?.grades ?? null }] as const);
  return { course, learners: new Map(learners) };
}

/** A member, or a former one whose grades stay. */
export const isAdjustable = ({ removed, leftMs, grades }: Learner): boolean =>
  !removed && (leftMs === null || grades !== null);

export const gradeIn = ({ grades }: Learner, set: Assignment): Grade | null =>
  grades?.find(({ kata, hidden }) => kata === set.kata && !hidden) ?? null;

/** Oldest first. */
export const adjustmentsIn = ({ adjustments }: Learner, set: Assignment): NonNullable<Learner['adjustments']> =>
  adjustments?.filter(({ kata }) => kata === set.kata) ?? [];

/** The due time as an instructor typed it, without the learner's extra minutes. */
export const typedDueIn = (learner: Learner, set: Assignment): string | null =>
  adjustmentsIn(learner, set).findLast(({ due }) => due !== null)?.due ?? set.due;

/** Changes with the learner's adjustments, and with whatever gives typed points and times their meaning. */
export function markOf(learner: Learner, set: Assignment, zone: string): string {
  const ids = adjustmentsIn(learner, set).map(({ id }) => id);
  return hash('sha256', JSON.stringify([set.points, set.due, zone, ids]), 'base64url').slice(0, 10);
}
