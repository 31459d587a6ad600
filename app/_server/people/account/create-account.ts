/** The only module that creates accounts. */
import { hashPassword } from '#domain/account/password.ts';
import { hashToken } from '#domain/hash-token.ts';
import { queueConfirmation } from '#domain/mail/outbox.ts';
import type { Account, PrismaClient } from '#prisma/generated/client.ts';

export type NewAccount = { name: string; email: string; password: string };

export type Creation =
  | { kind: 'created'; accountId: string }
  | { kind: 'email-taken' }
  /** The email belongs to a removed account, which may yet be restored. */
  | { kind: 'removed' };

/** Creates an ordinary account, unless the email is taken. */
export async function createAccount(database: PrismaClient, account: NewAccount): Promise<Creation> {
  const row = await hashAccount(account);
  return database.$transaction((transaction) => insertAccount(transaction, row));
}

/**
 * Creates the first account, which becomes the operator. The same transaction spends the link, so only one of several
 * concurrent uses succeeds. The lock stops two different links from creating two accounts.
 */
export async function createFirstAccount(
  database: PrismaClient,
  token: string,
  account: NewAccount,
): Promise<Creation | { kind: 'link-spent' }> {
  // Hash first, so that the transaction does not wait for the CPU.
  const row = await hashAccount(account, true);
  return database.$transaction(async (transaction) => {
    await transaction.$executeRaw`select pg_advisory_xact_lock(hashtext('first account'))`;
    const other = await transaction.account.findFirst({ where: { demo: false }, select: { id: true } });
    if (other !== null) return { kind: 'link-spent' };
    const now = new Date();
    const spent = await transaction.setUpLink.updateMany({
      where: { tokenHash: hashToken(token), usedAt: null, expiresAt: { gt: now } },
      data: { usedAt: now },
    });
    return spent.count === 1 ? insertAccount(transaction, row) : { kind: 'link-spent' };
  });
}

type Row = Pick<Account, 'name' | 'email' | 'passwordHash' | 'operator'> & { emailConfirmedAt?: Date };

/** Builds an account's row. It is separate from the insert so that callers can insert within their own transaction. */
export const hashAccount = async ({ name, email, password }: NewAccount, operator = false) => ({
  name,
  email,
  passwordHash: await hashPassword(password),
  operator,
});

/**
 * Inserts the account unless its email is taken, even by a removed account. It is one statement, so two concurrent
 * calls create one account.
 */
export async function insertAccount(
  database: Pick<PrismaClient, 'account' | '$executeRaw'>,
  row: Row,
): Promise<Creation> {
  const [created] = await database.account.createManyAndReturn({
    data: [row],
    skipDuplicates: true,
    select: { id: true },
  });
  if (created !== undefined) {
    await queueConfirmation(database, created.id);
    return { kind: 'created', accountId: created.id };
  }
  const removed = await database.account.count({ where: { email: row.email, removedAt: { not: null } } });
  return { kind: removed > 0 ? 'removed' : 'email-taken' };
}
