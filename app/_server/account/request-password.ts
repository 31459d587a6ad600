/** Records a request for a new password. The operator sees it on the People page and creates a link. */
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import { now } from '../../../records/clock.ts';

/**
 * Does nothing if no account has this email. A repeated request updates the time, because an earlier link may have been
 * lost.
 */
export async function requestPassword(database: PrismaClient, email: string): Promise<void> {
  await database.account.updateMany({
    where: { email, removedAt: null, demo: false },
    data: { passwordAskedAt: now() },
  });
}
