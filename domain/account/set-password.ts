/** Sets a new password. That ends all sessions and personal tokens, any request for a password, and all password links. */
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { now } from '../clock.ts';
import { onAPlatform } from '../platform/identity.ts';
import { hashPassword } from './password.ts';

/** Returns the new session version. */
export async function setPassword(database: PrismaClient, accountId: string, password: string): Promise<number> {
  const passwordHash = await hashPassword(password);
  return database.$transaction((transaction) => replacePassword(transaction, accountId, passwordHash));
}

/** The same with a password that is already hashed, so that a transaction need not wait. Null leaves no password. */
export async function replacePassword(
  transaction: Prisma.TransactionClient,
  accountId: string,
  passwordHash: string | null,
): Promise<number> {
  const { sessionVersion } = await transaction.account.update({
    where: { id: accountId },
    data: { passwordHash, passwordAskedAt: null, sessionVersion: { increment: 1 } },
  });
  await endPasswordLinks(transaction, accountId);
  // Anyone who knew the old password could have created a token, or linked themselves on a platform.
  await transaction.personalToken.deleteMany({ where: { accountId } });
  await transaction.identity.updateMany({ where: { accountId, ...onAPlatform }, data: { suspended: true } });
  return sessionVersion;
}

/** Invalidates the account's unused links. */
export async function endPasswordLinks(transaction: Prisma.TransactionClient, accountId: string): Promise<void> {
  const at = now();
  await transaction.passwordLink.updateMany({
    where: { accountId, usedAt: null, expiresAt: { gt: at } },
    data: { expiresAt: at },
  });
}
