/** Records a request for a new password. The operator sees it on the People page, until a link has been mailed. */
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { now } from '#domain/clock.ts';
import { queuePasswordLink } from '#domain/mail/outbox.ts';

/**
 * Runs the same statements whether or not an account has this email. A repeated request updates the time, because an
 * earlier link may have been lost.
 */
export const requestPassword = (database: PrismaClient, email: string): Promise<void> =>
  database.$transaction(async (transaction) => {
    await transaction.account.updateMany({
      where: { email, removedAt: null, demo: false },
      data: { passwordAskedAt: now() },
    });
    await queuePasswordLink(transaction, email, { onlyOperators: passwordsAreOff() });
  });
