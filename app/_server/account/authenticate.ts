/** Whether e-mail and password belong to somebody. Slow for guessers, equally slow for e-mails that nobody has, and never shut for the owner. */
import { setTimeout as wait } from 'node:timers/promises';
import { z } from 'zod';
import { database } from '../database.ts';
import { inWords, tryAgainIn } from '../limit/in-words.ts';
import { emailKey, limits } from '../limit/limits.ts';
import { freeTries, slowDownMs } from '../limit/slow-down.ts';
import { refused, type Refused } from '../refusal.ts';
import { emailSchema, givenPasswordSchema } from './fields.ts';
import type { KnownBrowser } from './known-browser.ts';
import { verifyPassword } from '../../../records/account/password.ts';

const credentialsSchema = z.object({ email: emailSchema, password: givenPasswordSchema });

export type Authentication = { kind: 'authenticated'; accountId: string; sessionVersion: number } | Refused;

/**
 * Counts a try before the password is looked at, so that tries made at the same moment are all counted, and gives it back when the password
 * was right. Whose tries are counted together: those of a browser with which this account has signed in before, by themselves; all others by
 * e-mail and address together, so that a stranger's guesses stop the stranger alone.
 */
export async function authenticate(
  given: unknown,
  address: string,
  browser: KnownBrowser | null = null,
): Promise<Authentication> {
  const credentials = credentialsSchema.safeParse(given);
  if (!credentials.success) return refused(credentials.error.issues[0]!.message);
  const { email, password } = credentials.data;
  const account = await database().account.findUnique({ where: { email, removedAt: null } });
  const isKnown = account !== null && browser !== null && browser.accounts.includes(account.id);

  const [limiter, key] = isKnown
    ? [limits.signInByBrowser, `${browser.id} ${account.id}`]
    : [limits.signInByEmailAndAddress, emailKey(`${email} ${address}`)];
  const taken = await limiter.take(key);
  if (taken.kind === 'exceeded')
    return refused(
      isKnown
        ? `Too many tries for this email. ${tryAgainIn(taken.retryInMs)}.`
        : `Too many tries for this email from your network. ${tryAgainIn(taken.retryInMs)}, or use a browser you’ve signed in with before.`,
    );
  const giveBack = isKnown ? async () => undefined : await slowDown(email, address);

  if (!(await verifyPassword(account?.passwordHash ?? null, password)) || account === null) {
    const { left, resetsInMs } = taken;
    const rest =
      left === 0
        ? `No tries left. ${tryAgainIn(resetsInMs)}.`
        : `${left} ${left === 1 ? 'try' : 'tries'} left in the next ${inWords(resetsInMs)}.`;
    return refused(`Incorrect email or password. ${rest}`);
  }
  await Promise.all([limiter.forget(key), giveBack()]);
  // Whoever asked for a new password has found the old one.
  if (account.passwordAskedAt !== null)
    await database().account.update({ where: { id: account.id }, data: { passwordAskedAt: null } });
  return { kind: 'authenticated', accountId: account.id, sessionVersion: account.sessionVersion };
}

/** Somebody who has just been given a new password signs in with it at once, however often they tried the old one from here. */
export async function forgetTries(
  { id, email }: { id: string; email: string },
  address: string,
  browser: KnownBrowser | null,
): Promise<void> {
  await Promise.all([
    limits.signInByEmailAndAddress.forget(emailKey(`${email} ${address}`)),
    limits.signInsOfAccount.forget(emailKey(email)),
    browser && limits.signInByBrowser.forget(`${browser.id} ${id}`),
  ]);
}

/**
 * Has whoever guesses wait, the longer the more was guessed: at one account from many addresses, or at many accounts from one. Nobody is
 * refused by these counts, because everybody behind an address, and an account's owner, would be, too.
 */
async function slowDown(email: string, address: string): Promise<() => Promise<unknown>> {
  const key = emailKey(email);
  const [ofAccount, ofAddress] = await Promise.all([
    limits.signInsOfAccount.take(key),
    limits.signInsOfAddress.take(address),
  ]);
  await wait(Math.max(slowDownMs(ofAccount, freeTries.account), slowDownMs(ofAddress, freeTries.address)));
  return () => Promise.all([limits.signInsOfAccount.giveBack(key), limits.signInsOfAddress.giveBack(address)]);
}
