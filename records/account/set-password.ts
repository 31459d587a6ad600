/** A new password, however it came to be: it ends all sessions, the request for one, and the links that would set another. */
import type { Prisma, PrismaClient } from '../../prisma/generated/client.ts';
import { now } from '../clock.ts';
import { hashPassword } from './password.ts';

/** Returns the session version from now on. */
export async function setPassword(database: PrismaClient, accountId: string, password: string): Promise<number> {
  const passwordHash = await hashPassword(password);
  return database.$transaction((transaction) => replacePassword(transaction, accountId, passwordHash));
}

/** The same with a password that was hashed before: a transaction should not wait for the processor. */
export async function replacePassword(
  transaction: Prisma.TransactionClient,
  accountId: string,
  passwordHash: string,
): Promise<number> {
  const { sessionVersion } = await transaction.account.update({
    where: { id: accountId },
    data: { passwordHash, passwordAskedAt: null, sessionVersion: { increment: 1 } },
  });
  await endPasswordLinks(transaction, accountId);
  return sessionVersion;
}

/** Links that were not used open nothing from now on. */
export async function endPasswordLinks(transaction: Prisma.TransactionClient, accountId: string): Promise<void> {
  const at = now();
  await transaction.passwordLink.updateMany({
    where: { accountId, usedAt: null, expiresAt: { gt: at } },
    data: { expiresAt: at },
  });
}
