/** The transaction around every adjustment, every undo and every change to other dates. */
import { findAssignment, type Assignment, type Course } from '#content/course/course.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { holdCohort } from '#server/cohorts/cohort/hold-cohort.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { missing, refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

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

/**
 * The same for a manager, while nobody can erase these learners either. Both locks let the class work on meanwhile.
 * `change` must refuse before it writes.
 */
export async function holdGrades(
  actor: Actor,
  key: AssignmentKey,
  accountIds: readonly string[],
  change: (held: HeldAssignment) => Promise<CohortDone>,
): Promise<CohortDone> {
  if ((await selectManagedCohort(actor, key.cohort)) === null) return refused(missing.cohort);
  // PostgreSQL reads an id in capitals as the same one.
  if (accountIds.some((id) => id.toLowerCase() === actor.id)) return refused('You can’t adjust your own grades.');
  return holdAssignment(key, async (held) => {
    await held.transaction.$executeRaw`
      select from "Account" where id = any(${uuids([actor.id, ...accountIds])}) order by id for key share`;
    return change(held);
  });
}
