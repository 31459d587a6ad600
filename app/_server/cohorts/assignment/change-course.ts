/** The one way to change a cohort's course or its incidents, so that nobody's points change unannounced. */
import { readCourse } from '#domain/grade/read-course.ts';
import { readEnrolments } from '#domain/grade/read-enrolments.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { asUnconfirmed, readChanges, requireConfirmation, scoringOf } from './preview.ts';
import type { CourseChange, Unconfirmed } from './preview.ts';

/**
 * Runs `write` under the cohort's lock, so that each save sees the one before. `finish` follows the preview, which may
 * take seconds, so it is the place to lock learners' rows. Checks no policy but the archive's.
 */
export function changeCourse<Answer>(
  edit: { cohort: string; confirmation?: string },
  write: (transaction: Prisma.TransactionClient) => Promise<Answer>,
  finish?: (answer: Answer, transaction: Prisma.TransactionClient, change: CourseChange) => Promise<Answer>,
): Promise<Answer | Refused | Unconfirmed> {
  const { cohort } = edit;
  return holdCohort<Answer | Refused>(cohort, 'grades', async (transaction, isOpen) => {
    if (!isOpen) return refused('This cohort is archived. Restore it first.');
    const before = await readCourse(transaction, cohort);
    const former = await readEnrolments(transaction, { id: cohort, zone: before.zone });
    const answer = await write(transaction);
    const change = { cohort, before, after: await readCourse(transaction, cohort), former };
    const scorings = [before, change.after].map(scoringOf);
    if (scorings[0] !== scorings[1])
      await requireConfirmation(transaction, edit, scorings, () => readChanges(transaction, change));
    return finish ? finish(answer, transaction, change) : answer;
  }).catch(asUnconfirmed);
}
