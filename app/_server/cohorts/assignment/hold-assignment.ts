/** Keeps an assignment and its grades still while they change. */
import { findAssignment, type Assignment, type Course } from '#content/course/course.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';

export const archived = refused('This cohort is archived. Restore it first.');
export const notSet = refused('This assignment is no longer in the course.');

export interface HeldAssignment {
  transaction: Prisma.TransactionClient;
  course: Course;
  assignment: Assignment;
}

/** Runs `change` while nobody can start an exam, archive the cohort, or change its course or grades. Checks no policy. */
export const holdAssignment = <Answer>(
  key: AssignmentKey,
  change: (held: HeldAssignment) => Promise<Answer>,
): Promise<Answer | Refused> =>
  holdCohort<Answer | Refused>(key.cohort, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return archived;
    const course = await readCourse(transaction, key.cohort);
    const assignment = findAssignment(course, key.assignment);
    return assignment ? change({ transaction, course, assignment }) : notSet;
  });
