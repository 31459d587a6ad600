/** The one way to change a cohort's course or its incidents, so that nobody's points change unannounced. */
import type { Course } from '#content/course/course.ts';
import type { ChangeOf } from '#domain/change/changes.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import type { CourseChange } from '#domain/work/exam/extend-clocks.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { asCohort } from '#server/readers.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { refusalToLead } from '../cohort/managed.ts';
import { asUnconfirmed, readChanges, requireConfirmation, scoringOf, type Unconfirmed } from './preview.ts';

export interface Changing {
  transaction: Prisma.TransactionClient;
  cohort: string;
  before: Course;
  log(change: ChangeOf): Promise<void>;
}

/**
 * Runs `write` if the actor leads the cohort, under its lock, so that each save sees the one before. `finish` follows
 * the preview, which may take seconds, so it is the place to lock learners' rows.
 */
export async function changeCourse<Answer>(
  actor: Actor,
  edit: { cohort: string; confirmation?: string },
  write: (changing: Changing) => Promise<Answer>,
  finish?: (answer: Answer, transaction: Prisma.TransactionClient, change: CourseChange) => Promise<Answer>,
): Promise<Answer | Refused | Unconfirmed> {
  const { cohort } = edit;
  const refusal = await refusalToLead(actor, cohort);
  if (refusal !== null) return refusal;
  return holdCohort<Answer | Refused>(cohort, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return refused('This cohort is archived. Restore it first.');
    const before = await readCourse(transaction, cohort);
    const former = await readEnrolments(asCohort(cohort, transaction), before.zone);
    const log = (entry: ChangeOf) => keepChange(transaction, { ...entry, by: actor.id, cohort });
    const answer = await write({ transaction, cohort, before, log });
    const change = { cohort, before, after: await readCourse(transaction, cohort), former };
    const scorings = [before, change.after].map(scoringOf);
    if (scorings[0] !== scorings[1])
      await requireConfirmation(transaction, edit, scorings, () => readChanges(transaction, change));
    return finish ? finish(answer, transaction, change) : answer;
  }).catch(asUnconfirmed);
}
