/** Links a row of the roster to a learner who joined by the join code, under another or an unconfirmed email. */
import { isUnmatched } from '#contract/roster/person.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { tell } from '#domain/queue.ts';
import { refused } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import type { Invitation } from './invitation.ts';
import { listPeople } from './queries.ts';

/**
 * The row keeps the registrar's email, which a gradebook needs. `by` is the matching account. The caller must have
 * checked the policy.
 */
export const matchLearner = (
  by: string,
  { id, cohortId, name, email }: Invitation,
  accountId: string,
): Promise<Outcome> =>
  // Takes the same lock as an import, so that a learner cannot get two rows.
  holdCohort(cohortId, 'grades', async (transaction) => {
    const people = await listPeople(cohortId, transaction);
    const learner = people.find((person) => isUnmatched(person) && person.account?.id === accountId);
    if (learner === undefined) return refused('This learner has left, or is already on the roster.');
    const data = { accountId, joinedAt: new Date(learner.sinceMs) };
    const { count } = await transaction.invitation.updateMany({ where: { id, accountId: null }, data });
    if (count === 0) return refused(`${name} has already joined.`);
    await keepChange(transaction, {
      kind: 'invitation-matched',
      detail: { email },
      by,
      cohort: cohortId,
      about: accountId,
    });
    await tell(transaction, { kind: 'cohort', id: cohortId });
    return { kind: 'done', message: `Matched ${name} to the learner who joined as ${learner.email}.` };
  });
