/** Links rows of the roster to learners who joined without them, under another or an unconfirmed email. */
import { mayMatch, type Match } from '#contract/roster/matches.ts';
import { counted } from '#contract/text/counted.ts';
import { keepChanges } from '#domain/change/keep-change.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { refused } from '#server/refusal.ts';
import type { Outcome } from '#server/requests/request/form-action.ts';
import { holdCohort } from '../cohort/hold-cohort.ts';
import { listPeople } from './queries.ts';

export interface Pair {
  invitation: string;
  /** The learner's account. */
  learner: string;
}

/**
 * Matches all of the pairs or none. A row keeps the registrar's email, which a gradebook needs. `by` is the matching
 * account. The caller must have checked the policy.
 */
export const matchLearners = (by: string, cohortId: string, pairs: readonly Pair[]): Promise<Outcome> =>
  // Takes the same lock as an import, so that a learner cannot get two rows.
  holdCohort(cohortId, 'grades', async (transaction) => {
    const people = await listPeople(cohortId, transaction);
    const rows = new Map(people.map((person) => [person.invitation, person]));
    const learners = new Map(people.map((person) => [person.account?.id, person]));
    const matches: Match[] = [];
    for (const pair of pairs) {
      const row = rows.get(pair.invitation);
      const learner = learners.get(pair.learner);
      if (row?.account) return refused(`${row.name} has already joined.`);
      if (!row || !learner || !mayMatch(row, learner))
        return refused('This learner has left, or is already on the roster.');
      rows.delete(pair.invitation);
      learners.delete(pair.learner);
      matches.push({ row, learner });
    }
    const given: Match[] = [];
    for (const match of matches) if (await mergeRows(transaction, match)) given.push(match);
    const held = given.map(({ row, learner }) => ({
      id: row.invitation,
      accountId: learner.account!.id,
      joinedAt: new Date(learner.sinceMs),
    }));
    await transaction.$executeRaw`
      update "Invitation" entry set "accountId" = held."accountId", "joinedAt" = held."joinedAt"
      from json_to_recordset(${JSON.stringify(held)}::json) as held(id uuid, "accountId" uuid, "joinedAt" timestamptz)
      where entry.id = held.id`;
    const logged = { kind: 'invitation-matched', by, cohort: cohortId } as const;
    await keepChanges(
      transaction,
      matches.map(({ row, learner }) => ({ ...logged, detail: { email: row.email }, about: learner.account!.id })),
    );
    const [{ row, learner }] = matches as [Match];
    const whom =
      matches.length > 1
        ? counted(matches.length, 'learner')
        : `${row.name} to the learner who joined as ${learner.account!.email}`;
    return { kind: 'done', message: `Matched ${whom}.` };
  });

/**
 * If a file and a class list each gave the learner a row, the file's stays, with their place on the platform. Returns
 * whether the chosen row stays.
 */
async function mergeRows(transaction: Prisma.TransactionClient, { row, learner }: Match): Promise<boolean> {
  if (learner.invitation === null) return true;
  const [kept, gone] = row.followsPlatform
    ? [learner.invitation, row.invitation!]
    : [row.invitation!, learner.invitation];
  await transaction.platformLearner.updateMany({ where: { invitationId: gone }, data: { invitationId: kept } });
  await transaction.invitation.delete({ where: { id: gone } });
  return kept === row.invitation;
}
