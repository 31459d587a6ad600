/** Reads what adjusting needs to know about a cohort's learners, in a fixed number of queries. */
import { hash } from 'node:crypto';
import type { Assignment, Course } from '#content/course/course.ts';
import { gradeAdjustments, type Adjustment, type Enrolment } from '#content/course/enrolment.ts';
import type { Grade } from '#content/course/grade.ts';
import { isAmong, type Reading } from '#domain/bulk-sql.ts';
import { enrolmentColumns, parseEnrolments, type EnrolmentRow } from '#domain/work/access/enrolments.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { asCohort } from '#server/readers.ts';

interface Person {
  id: string;
  name: string;
  email: string;
  removed: boolean;
}

export interface Learner extends Person, Enrolment {
  /** Null if the cohort does not see their work. */
  grades: readonly Grade[] | null;
}

/** By account id, with every former learner. `among` narrows them to some accounts. */
export async function readLearners(
  reading: Reading,
  cohortId: string,
  course: Course,
  among?: readonly string[],
): Promise<ReadonlyMap<string, Learner>> {
  const { learners: graded } = await readGrades(asCohort(cohortId, reading), among, { course });
  const rows = await reading.$queryRaw<(Person & EnrolmentRow)[]>`
    select person.id, person.name, person.email, person."removedAt" is not null as removed, ${enrolmentColumns(asCohort(cohortId), among)}
    from "Membership" m join "Account" person on person.id = m."accountId"
    where m."cohortId" = ${cohortId}::uuid and m.role = 'learner' and ${isAmong('m."accountId"', among)}`;
  const learners = parseEnrolments(cohortId, course.zone, rows).map((enrolment, index) => {
    const { id, name, email, removed } = rows[index]!;
    return [id, { ...enrolment, id, name, email, removed, grades: graded.get(id)?.grades ?? null }] as const;
  });
  return new Map(learners);
}

/** A member, or a former one whose grades stay. */
export const isAdjustable = ({ removed, leftMs, grades }: Learner): boolean =>
  !removed && (leftMs === null || grades !== null);

export const gradeIn = ({ grades }: Learner, { id }: Assignment): Grade | null =>
  grades?.find(({ assignment, hidden }) => assignment === id && !hidden) ?? null;

/** Oldest first, and scaled to today's worth. They include those that a resit has replaced. */
export const adjustmentsIn = (learner: Learner, { id, points }: Assignment): Adjustment[] =>
  gradeAdjustments({ assignment: id, outOf: points }, learner);

/** Changes with the learner's adjustments, and with the worth, which gives typed points their meaning. */
export function adjustmentMark(learner: Learner, assignment: Assignment): string {
  const ids = adjustmentsIn(learner, assignment).map(({ id }) => id);
  return hash('sha256', JSON.stringify([assignment.points, ids]), 'base64url').slice(0, 10);
}
