/** Finds the code that an argument argues about. */
import { isKept, listKept } from '#server/cohorts/cohort/kept-work.ts';
import { seesWorkOf } from '#server/cohorts/cohort/sharing.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { WritingRow } from '../writing/queries.ts';

export type ArgumentCode =
  | { kind: 'passed' | 'latest'; submission: string }
  /** The attempt has no submission. */
  | { kind: 'none' }
  /** A reviewer can read an argument without seeing any other work of its writer. */
  | { kind: 'not-shared' };

/** The last pass in the argument's attempt, or else its last submission. Null for another kind of text. */
export async function selectArgumentCode(
  actor: Actor,
  { kind, attemptId }: Pick<WritingRow, 'kind' | 'attemptId'>,
): Promise<ArgumentCode | null> {
  if (kind !== 'argument' || attemptId === null) return null;
  const { accountId, submissions: all } = await database().attempt.findUniqueOrThrow({
    where: { id: attemptId },
    select: {
      accountId: true,
      submissions: {
        select: { id: true, outcome: true, kata: true, createdAt: true },
        orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
      },
    },
  });
  const shared = await seesWorkOf(actor, accountId);
  const kept = shared ? [] : await listKept(actor, accountId);
  const submissions = all.filter((one) => shared || kept.some((stay) => isKept(stay, one)));
  if (!shared && submissions.length === 0) return { kind: 'not-shared' };
  const pass = submissions.find(({ outcome }) => outcome === 'passed');
  if (pass) return { kind: 'passed', submission: pass.id };
  return submissions[0] ? { kind: 'latest', submission: submissions[0].id } : { kind: 'none' };
}
