/**
 * One-time links for a new password. An operator creates one on the people page or at the terminal, and hands it over.
 * The mail worker sends one to a confirmed address. The database holds only the token's SHA-256.
 */
import { randomBytes } from 'node:crypto';
import { mayUsePassword } from '#contract/installation/sign-on-settings.ts';
import { dayMs, hourMs } from '#contract/time-units.ts';
import type { Prisma, PrismaClient } from '#prisma/generated/client.ts';
import { keepChange } from '../change/keep-change.ts';
import { now } from '../clock.ts';
import { hashToken } from '../hash-token.ts';
import { onAPlatform } from '../platform/identity.ts';
import { mayBeEntrusted } from './entrust.ts';
import { hashPassword } from './password.ts';
import { endPasswordLinks, replacePassword } from './set-password.ts';

const validMs = dayMs;
const mailedValidMs = hourMs;

/** Hexadecimal, because a chat app that detects the link may drop a trailing hyphen. */
const newToken = (): string => randomBytes(16).toString('hex');

export type MadeLink = { kind: 'made'; token: string; expiresAt: Date } | { kind: 'refused'; message: string };

/** Creates a link for an account, and invalidates its earlier ones. `by` is null at the terminal. */
export async function makePasswordLink(
  database: PrismaClient,
  accountId: string,
  by: string | null,
): Promise<MadeLink> {
  const token = newToken();
  return database.$transaction(async (transaction) => {
    await lockAccount(transaction, accountId);
    const account = await transaction.account.findUnique({ where: { id: accountId } });
    const decision = mayBeEntrusted(account);
    if (decision.kind === 'denied') return { kind: 'refused', message: decision.message };
    await endPasswordLinks(transaction, accountId);
    const createdAt = now();
    const expiresAt = new Date(createdAt.getTime() + validMs);
    await transaction.passwordLink.create({ data: { tokenHash: hashToken(token), accountId, createdAt, expiresAt } });
    const kind = by === null ? 'password-reset' : 'password-link-made';
    await keepChange(transaction, { kind, detail: {}, by, about: accountId });
    return { kind: 'made', token, expiresAt };
  });
}

/**
 * Returns a token to mail to `email`, or null if that is not the account's confirmed address or its request is settled.
 * Earlier links stay valid, because anyone can ask for this one.
 */
export const makeMailedPasswordLink = (database: PrismaClient, { id, email }: { id: string; email: string }) =>
  database.$transaction(async (transaction): Promise<string | null> => {
    await lockAccount(transaction, id);
    const where = { id, email, removedAt: null, emailConfirmedAt: { not: null }, passwordAskedAt: { not: null } };
    if ((await transaction.account.count({ where })) === 0) return null;
    const token = newToken();
    const createdAt = now();
    const expiresAt = new Date(createdAt.getTime() + mailedValidMs);
    await transaction.passwordLink.create({
      data: { tokenHash: hashToken(token), accountId: id, createdAt, expiresAt, mailed: true },
    });
    return token;
  });

/** The account that a token belongs to, or why it is not valid. */
export type PasswordLinkState =
  | { kind: 'open'; accountId: string; name: string; email: string; operator: boolean; expiresAt: Date }
  | { kind: 'used' | 'replaced' | 'expired' | 'unknown' };

/** Looks a token up without using it. */
export async function selectPasswordLink(
  database: Pick<PrismaClient, 'passwordLink'>,
  token: string,
): Promise<PasswordLinkState> {
  const link = await database.passwordLink.findUnique({
    where: { tokenHash: hashToken(token), account: { removedAt: null } },
    include: { account: { select: { name: true, email: true, operator: true } } },
  });
  if (link === null) return { kind: 'unknown' };
  if (link.usedAt !== null) return { kind: 'used' };
  const { accountId, createdAt, expiresAt, account } = link;
  if (expiresAt > now()) return { kind: 'open', accountId, ...account, expiresAt };
  const newer = await database.passwordLink.count({
    where: { accountId, mailed: false, createdAt: { gt: createdAt } },
  });
  return { kind: newer > 0 ? 'replaced' : 'expired' };
}

/** Why a link sets no password. */
export type ShutLink = Exclude<PasswordLinkState, { kind: 'open' }> | { kind: 'passwords-off' };

/** Sets the password of the link's account. Of several simultaneous uses, only one succeeds. */
export async function usePasswordLink(
  database: PrismaClient,
  token: string,
  password: string,
): Promise<{ kind: 'set'; accountId: string; email: string } | ShutLink> {
  // Checked before hashing the password, which is expensive.
  const link = await selectPasswordLink(database, token);
  if (link.kind !== 'open') return link;
  if (!mayUsePassword(link)) return { kind: 'passwords-off' };
  const passwordHash = await hashPassword(password);
  return database.$transaction(async (transaction) => {
    await lockAccount(transaction, link.accountId);
    const present = await selectPasswordLink(transaction, token);
    if (present.kind !== 'open') return present;
    await transaction.passwordLink.update({ where: { tokenHash: hashToken(token) }, data: { usedAt: now() } });
    await replacePassword(transaction, link.accountId, passwordHash);
    // Someone who had taken the account may have linked their own identity. The owner links again with this password.
    await transaction.identity.deleteMany({ where: { accountId: link.accountId, NOT: onAPlatform } });
    return { kind: 'set', accountId: link.accountId, email: present.email };
  });
}

/** Serialises all changes to an account's links. */
const lockAccount = (transaction: Prisma.TransactionClient, accountId: string) =>
  transaction.$queryRaw`select id from "Account" where id = ${accountId}::uuid for no key update`;
