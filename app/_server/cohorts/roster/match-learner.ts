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
      if (row?.account && row !== learner) return refused(`${row.name} has already joined.`);
      if (!row || !learner || !mayMatch(row, learner))
        return refused('This learner has left, or is already on the roster.');
      rows.delete(pair.invitation);
      learners.delete(pair.learner);
      matches.push({ row, learner });
    }
    const held: object[] = [];
    for (const match of matches) {
      const { account, sinceMs } = match.learner;
      const id = await mergeRows(transaction, match);
      held.push({ id, accountId: account!.id, joinedAt: new Date(sinceMs), isMatched: match.row.onPlatform === true });
    }
    await transaction.$executeRaw`
      update "Invitation" entry set "accountId" = held."accountId", "isMatched" = held."isMatched",
        "joinedAt" = coalesce(entry."joinedAt", held."joinedAt")
      from json_to_recordset(${JSON.stringify(held)}::json)
        as held(id uuid, "accountId" uuid, "joinedAt" timestamptz, "isMatched" boolean)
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
 * the id of the row that is theirs.
 */
async function mergeRows(transaction: Prisma.TransactionClient, { row, learner }: Match): Promise<string> {
  if (learner.invitation === null || learner === row) return row.invitation!;
  const [kept, gone] = row.followsPlatform
    ? [learner.invitation, row.invitation!]
    : [row.invitation!, learner.invitation];
  await transaction.platformLearner.updateMany({ where: { invitationId: gone }, data: { invitationId: kept } });
  await transaction.invitation.deleteMany({ where: { id: gone, followsPlatform: true } });
  // A second row from a file stays, for the instructor to remove.
  await transaction.invitation.updateMany({ where: { id: gone }, data: { accountId: null, joinedAt: null } });
  return kept;
}
