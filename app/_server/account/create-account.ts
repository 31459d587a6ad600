/** Accounts come into being here and nowhere else. */
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import { hashPassword } from '../../../records/account/password.ts';
import { hashToken } from '../../../records/account/set-up-link.ts';

export type NewAccount = { name: string; email: string; password: string };

export type Creation =
  | { kind: 'created'; accountId: string }
  | { kind: 'email-taken' }
  /** The e-mail is that of an account that was removed, and may be restored. */
  | { kind: 'removed' };

/** An account like any other. */
export async function createAccount(database: PrismaClient, account: NewAccount): Promise<Creation> {
  return insertAccount(database, await hashAccount(account));
}

/**
 * The first account, which runs the installation. The link is spent in the same transaction that makes the account, so of
 * any number of uses at the same moment one makes it; the lock keeps two different links from making two.
 */
export async function createFirstAccount(
  database: PrismaClient,
  token: string,
  account: NewAccount,
): Promise<Creation | { kind: 'link-spent' }> {
  // Hashed first: a transaction should not wait for the processor.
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

type Row = Awaited<ReturnType<typeof hashAccount>>;

/** What is kept of an account. Apart from its insertion for those who make one in a transaction with something else. */
export const hashAccount = async ({ name, email, password }: NewAccount, operator = false) => ({
  name,
  email,
  passwordHash: await hashPassword(password),
  operator,
});

/** Inserts unless the e-mail has an account, removed or not. One statement, so that two at the same moment make one account. */
export async function insertAccount(database: Pick<PrismaClient, 'account'>, row: Row): Promise<Creation> {
  const [created] = await database.account.createManyAndReturn({
    data: [row],
    skipDuplicates: true,
    select: { id: true },
  });
  if (created !== undefined) return { kind: 'created', accountId: created.id };
  const removed = await database.account.count({ where: { email: row.email, removedAt: { not: null } } });
  return { kind: removed > 0 ? 'removed' : 'email-taken' };
}
