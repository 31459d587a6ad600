/** Undoes a removal: the account is signed in to as before, by its old password. Nothing of Next may be imported here. */
import type { PrismaClient } from '../../prisma/generated/client.ts';
import { keepChange } from '../change/keep-change.ts';

/**
 * Returns whether there was such an account to restore. No session of before opens it, and its record of completion stays withdrawn:
 * whoever has the link was told so. `by`: null at the terminal.
 */
export async function restoreAccount(database: PrismaClient, accountId: string, by: string | null): Promise<boolean> {
  return database.$transaction(async (transaction) => {
    const { count } = await transaction.account.updateMany({
      where: { id: accountId, removedAt: { not: null } },
      data: { removedAt: null, sessionVersion: { increment: 1 } },
    });
    if (count === 0) return false;
    await keepChange(transaction, { kind: 'account-restored', detail: {}, by, about: accountId });
    return true;
  });
}
