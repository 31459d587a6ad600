/** Somebody who lost their password asks for a new one: the operator sees it on the page of people, and makes them a link. */
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import { now } from '../../../records/clock.ts';

/** Does nothing where no account has the address. Asking again counts as asking now: an earlier link may be lost. */
export async function requestPassword(database: PrismaClient, email: string): Promise<void> {
  await database.account.updateMany({
    where: { email, removedAt: null, demo: false },
    data: { passwordAskedAt: now() },
  });
}
