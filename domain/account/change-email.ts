/** Changes an account's email, for its owner or at the operator's terminal. */
import type { PrismaClient } from '#prisma/generated/client.ts';
import { keepChange } from '../change/keep-change.ts';
import { now } from '../clock.ts';
import { queueConfirmation } from '../mail/outbox.ts';

/** Returns whether the email was free. A removed account's email is not, because the account may be restored. */
export async function changeEmail(
  database: PrismaClient,
  accountId: string,
  email: string,
  by: 'owner' | 'terminal' = 'owner',
): Promise<boolean> {
  try {
    await database.$transaction(async (transaction) => {
      const where = { id: accountId, email: { not: email } };
      const { count } = await transaction.account.updateMany({ where, data: { email, emailConfirmedAt: null } });
      if (count === 0) return;
      // Someone else may read the old mailbox by now.
      await transaction.passwordLink.updateMany({
        where: { accountId, mailed: true, expiresAt: { gt: now() } },
        data: { expiresAt: now() },
      });
      await queueConfirmation(transaction, accountId);
      if (by === 'terminal')
        await keepChange(transaction, { kind: 'email-changed', detail: {}, by: null, about: accountId });
    });
    return true;
  } catch (error) {
    if ((error as { code?: string }).code === uniqueViolation) return false;
    throw error;
  }
}

/** Prisma's error code. */
const uniqueViolation = 'P2002';
