/** Undoes a removal, so that the account's old password works again. */
import type { PrismaClient } from '#prisma/generated/client.ts';
import { keepForCohorts } from '../change/keep-for-cohorts.ts';

/**
 * Returns whether there was such an account to restore. Its old sessions stay ended. Its record of completion stays
 * withdrawn, because readers of the link were told so. `by` is null at the terminal.
 */
export async function restoreAccount(database: PrismaClient, accountId: string, by: string | null): Promise<boolean> {
  return database.$transaction(async (transaction) => {
    const { count } = await transaction.account.updateMany({
      where: { id: accountId, removedAt: { not: null } },
      data: { removedAt: null, sessionVersion: { increment: 1 } },
    });
    if (count === 0) return false;
    await keepForCohorts(transaction, { kind: 'account-restored', detail: {}, by, about: accountId });
    return true;
  });
}
