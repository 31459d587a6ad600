/** Changes an account's email, for its owner or at the operator's terminal. */
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { keepChanges } from '../change/keep-change.ts';
import { keepForCohorts, listGrading } from '../change/keep-for-cohorts.ts';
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
        await keepForCohorts(transaction, { kind: 'email-changed', detail: {}, by: null, about: accountId });
      else await tellUnrostered(transaction, accountId);
    });
    return true;
  } catch (error) {
    if ((error as { code?: string }).code === uniqueViolation) return false;
    throw error;
  }
}

/** Without a row on the roster, the account's address identifies a learner's grades to the learning platform. */
async function tellUnrostered(transaction: Prisma.TransactionClient, accountId: string): Promise<void> {
  const cohorts = await listGrading(transaction, accountId, { invitations: { none: { accountId } } });
  await keepChanges(
    transaction,
    cohorts.map((cohort) => ({ kind: 'learner-changed-email', detail: {}, by: accountId, cohort, about: accountId })),
  );
}

/** Prisma's error code. */
const uniqueViolation = 'P2002';
