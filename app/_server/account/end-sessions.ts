/** What ends sessions: one by its id, all by raising the version that every session carries. */
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import { keepChange } from '../../../records/change/keep-change.ts';
import { isStillOperator } from '../../../records/account/operators.ts';
import { sessionMaxAgeSeconds } from './session-token.ts';
import type { Session } from './session-token.ts';
import { endPasswordLinks } from '../../../records/account/set-password.ts';

const raised = { sessionVersion: { increment: 1 } };

/**
 * Ends one session for good. That its browser forgets the cookie is not enough: an answer that is on its way may bring a renewed one, and a
 * copy would be renewed for ever. No cookie is renewed after the end, so a row may go once the last one has long run out.
 */
export async function endSession(database: PrismaClient, { id, accountId }: Session): Promise<void> {
  const endedAt = new Date();
  await database.session.upsert({ where: { id }, create: { id, accountId, endedAt }, update: { endedAt } });
  const longAgo = new Date(endedAt.getTime() - 2 * sessionMaxAgeSeconds * 1000);
  await database.session.deleteMany({ where: { endedAt: { lt: longAgo } } });
}

export async function endSessions(database: PrismaClient, accountId: string): Promise<void> {
  await database.account.update({ where: { id: accountId }, data: raised });
}

/**
 * Removes an account. Its record of completion is withdrawn with it, and what it never handed in of texts written at leisure goes.
 * `by`: null at the terminal. Returns whether there was such an account, and whoever removes it still runs the installation.
 */
export async function removeAndEndSessions(
  database: PrismaClient,
  accountId: string,
  by: string | null,
): Promise<boolean> {
  const at = new Date();
  return database.$transaction(async (transaction) => {
    if (!(await isStillOperator(transaction, by))) return false;
    const { count } = await transaction.account.updateMany({
      where: { id: accountId, removedAt: null },
      data: { removedAt: at, passwordAskedAt: null, ...raised },
    });
    if (count === 0) return false;
    await endPasswordLinks(transaction, accountId);
    await transaction.completionRecord.updateMany({
      where: { accountId, withdrawnAt: null },
      data: { withdrawnAt: at },
    });
    await transaction.leisureDraft.deleteMany({ where: { accountId } });
    await keepChange(transaction, { kind: 'account-removed', detail: {}, by, about: accountId });
    return true;
  });
}
