/** What the Adjust dialog shows. It asks when it opens, so no page pays for it. Dates are wall-clock times. */
import { z } from 'zod';
import type { Assignment } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import { wallAt } from '#contract/teaching/moment-of.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { archived } from '#server/cohorts/assignment/hold-assignment.ts';
import { byName, selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { database } from '#server/database.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listStudents } from '../gradebook/select-gradebook.ts';
import { adjustmentMark, adjustmentsIn, gradeIn, isAdjustable, readLearners, type Learner } from './read-learners.ts';

/** What a learner has in one assignment. */
interface Present {
  /** Null if they do not share their work. */
  points: number | null;
  /** Whether an instructor has set the points. */
  adjusted: boolean;
  exempt?: true | undefined;
  /** The dialog sends it back, so that the server notices a change in between. */
  mark: string;
}

export interface LearnerChoice {
  id: string;
  name: string;
  email: string;
  studentId: string | null;
  section: string | null;
  left: boolean;
  /** By the assignment's id. */
  grades: Readonly<Record<string, Present>>;
}

/** Adjustments that were saved together. */
export interface Batch {
  ids: string[];
  /** Of its first few learners. */
  names: string[];
  /** Scaled to today's worth. */
  points: number | null;
  exempt?: boolean | undefined;
  /** Only earlier versions set one here. */
  due: string | null;
  reason: string;
  atMs: number;
}

export interface AssignmentChoice extends Pick<Assignment, 'id' | 'title' | 'points' | 'supervised'> {
  /** Newest first. */
  batches: Batch[];
}

export interface Choices {
  kind: 'found';
  today: string;
  /** By date. */
  assignments: AssignmentChoice[];
  /** By name. */
  learners: LearnerChoice[];
}

/** `account` narrows the choice to one learner. */
export const choicesSchema = z.object({
  cohort: z.uuid(missing.cohort),
  account: z.uuid('Learner not found.').optional(),
});

const namesMax = 3;

export async function selectChoices(actor: Actor, given: z.infer<typeof choicesSchema>): Promise<Choices | Refused> {
  const cohort = await selectOptionalCohort(actor, given.cohort);
  if (cohort === null) return refused(missing.cohort);
  if (cohort.archived) return archived;
  const course = await readCourse(database(), cohort.id);
  const [learners, students] = await Promise.all([
    readLearners(database(), cohort.id, course, given.account === undefined ? undefined : [given.account]),
    listStudents(cohort),
  ]);
  const rostered = new Map(students.map((student) => [student.id, student]));
  const others = [...learners.values()]
    .filter(({ id }) => id !== actor.id)
    .toSorted((one, other) => byName.compare(one.name, other.name) || byName.compare(one.email, other.email));
  return {
    kind: 'found',
    today: wallAt(now().getTime(), course.zone),
    assignments: course.assignments.toSorted(byDate).map((assignment) => {
      const { id, title, points, supervised } = assignment;
      return { id, title, points, supervised, batches: savedBatches(others, assignment, course.zone) };
    }),
    learners: others.filter(isAdjustable).map((learner) => ({
      id: learner.id,
      name: learner.name,
      email: learner.email,
      studentId: rostered.get(learner.id)?.studentId ?? null,
      section: rostered.get(learner.id)?.section ?? null,
      left: learner.leftMs !== null,
      grades: Object.fromEntries(
        course.assignments.map((assignment) => [assignment.id, presentPoints(learner, assignment)]),
      ),
    })),
  };
}

const presentPoints = (learner: Learner, assignment: Assignment): Present => ({
  points: gradeIn(learner, assignment)?.points ?? null,
  adjusted: (gradeIn(learner, assignment)?.adjustments ?? adjustmentsIn(learner, assignment)).some(
    ({ points }) => points !== null,
  ),
  exempt: gradeIn(learner, assignment)?.exempt,
  mark: adjustmentMark(learner, assignment),
});

/** They include learners who have gone, or a mistake would come back when one of those rejoins. */
function savedBatches(learners: readonly Learner[], assignment: Assignment, zone: string): Batch[] {
  const rows = learners.flatMap((learner) => adjustmentsIn(learner, assignment).map((one) => ({ ...one, learner })));
  const batches = [...Map.groupBy(rows, ({ atMs }) => atMs).values()].map((together): Batch => {
    const { points, exempt, dueMs, reason, atMs } = together[0]!;
    const due = dueMs === null ? null : wallAt(dueMs, zone);
    const names = together.flatMap(({ learner }) => (isAdjustable(learner) ? learner.name : [])).slice(0, namesMax);
    return { ids: together.map(({ id }) => id), names, points, exempt, due, reason, atMs };
  });
  return batches.toSorted((one, other) => other.atMs - one.atMs);
}
