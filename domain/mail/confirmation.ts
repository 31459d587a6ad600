/**
 * Links that confirm an address. A link works only in its account's own session. Otherwise the stranger at a mistyped
 * address could confirm it, ask for a password link, and take the account.
 */
import { randomBytes } from 'node:crypto';
import { dayMs } from '#contract/time-units.ts';
import type { PrismaClient } from '#prisma/generated/client.ts';
import { now } from '../clock.ts';
import { linkRows } from '../cohort/link-rows.ts';
import { hashToken } from '../hash-token.ts';

export const confirmationDays = 3;

/** Returns the token for a mail that is about to go. Its row keeps the hash, which binds it to that address. */
export async function makeConfirmationLink(database: PrismaClient, mailId: string): Promise<string> {
  const token = randomBytes(16).toString('hex');
  await database.mail.updateMany({ where: { id: mailId }, data: { tokenHash: hashToken(token) } });
  return token;
}

/** `unknown` includes another account's link. `moved`: the account has another address by now. */
export type ConfirmationState = 'open' | 'confirmed' | 'expired' | 'moved' | 'unknown';

type Owner = { id: string; email: string };

/** Looks a token up without using it. */
export async function selectConfirmation(
  database: PrismaClient,
  owner: Owner,
  token: string,
): Promise<ConfirmationState> {
  const mail = await database.mail.findFirst({
    where: { accountId: owner.id, tokenHash: hashToken(token) },
    include: { account: { select: { emailConfirmedAt: true } } },
  });
  if (mail === null) return 'unknown';
  if (mail.email !== owner.email) return 'moved';
  if (mail.account?.emailConfirmedAt) return 'confirmed';
  return +now() - +(mail.triedAt ?? mail.createdAt) < confirmationDays * dayMs ? 'open' : 'expired';
}

export async function confirmAddress(
  database: PrismaClient,
  { id, email }: Owner,
  token: string,
): Promise<Exclude<ConfirmationState, 'open'>> {
  const state = await selectConfirmation(database, { id, email }, token);
  if (state !== 'open') return state;
  // The address may have changed since it was read.
  const { count } = await database.account.updateMany({ where: { id, email }, data: { emailConfirmedAt: now() } });
  if (count === 0) return 'moved';
  await linkRows(database, { accountId: id });
  return 'confirmed';
}
