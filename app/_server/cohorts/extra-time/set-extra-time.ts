/**
 * Sets extra time in advance. Each attempt receives it at its start (`openAttempt`), in addition to any minutes
 * granted live.
 */
import { z } from 'zod';
import { extraWords, minutesMax, percentMax } from '#contract/teaching/extra-time.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { refused, missing } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { selectManagedCohort } from '../cohort/managed.ts';

/** An empty field is 0. */
const upTo = (most: number, message: string) =>
  z.coerce.number(message).int(message).min(0, message).max(most, message);

export const extraTimeSchema = z.object({
  cohort: z.uuid(missing.cohort),
  account: z.uuid('Learner not found.'),
  percent: upTo(percentMax, `Percent must be a whole number from 0 to ${percentMax}.`),
  minutes: upTo(minutesMax, `Minutes must be a whole number from 0 to ${minutesMax}.`),
});

/**
 * Replaces a learner's extra time and logs the change. Refuses unless the actor manages the cohort and the learner is
 * still in it.
 */
export async function setExtraTime(actor: Actor, given: z.infer<typeof extraTimeSchema>): Promise<Outcome> {
  const { cohort: cohortId, account: accountId, percent, minutes } = given;
  if ((await selectManagedCohort(actor, cohortId)) === null) return refused(missing.cohort);
  return holdCohort(cohortId, 'member', async (transaction) => {
    const { count } = await transaction.membership.updateMany({
      where: { cohortId, accountId, role: 'learner', leftAt: null },
      data: { extraPercent: percent, extraMinutes: minutes, extraById: actor.id },
    });
    if (count === 0) return refused('They’re no longer a learner in this cohort.');
    const detail = { percent, minutes };
    await keepChange(transaction, { kind: 'extra-time-set', detail, by: actor.id, cohort: cohortId, about: accountId });
    const words = extraWords(detail);
    return {
      kind: 'done',
      message:
        words === null
          ? 'Their due times and future attempts get no extra time.'
          : `Their due times and future attempts get an extra ${words}.`,
    };
  });
}
