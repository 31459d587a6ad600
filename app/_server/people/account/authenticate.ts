/**
 * Checks an email and password. It slows guessers down, takes equally long for unknown emails, and never locks the
 * owner out.
 */
import { setTimeout as wait } from 'node:timers/promises';
import pLimit from 'p-limit';
import { z } from 'zod';
import { emailSchema, givenPasswordSchema } from '#contract/account/fields.ts';
import { mayUsePassword } from '#contract/installation/sign-on-settings.ts';
import { verifyPassword } from '#domain/account/password.ts';
import type { Account } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import { inWords, tryAgainIn } from '#server/requests/limit/in-words.ts';
import { type CountedTry, countKnownTry, countStrangersTry } from '#server/requests/limit/sign-in-tries.ts';
import type { KnownBrowser } from '#server/requests/session/known-browser.ts';

const credentialsSchema = z.object({ email: emailSchema, password: givenPasswordSchema });

/** Anybody can send passwords, and they must leave the front's connections and threads free for saves. */
const inTurn = pLimit(2);

export type Authentication = { kind: 'authenticated'; accountId: string; sessionVersion: number } | Refused;

/**
 * Counts a try before checking the password, so that concurrent tries all count, and refunds it if the password is
 * right. A browser that has signed in to this account before has its own count. All other tries are counted per email
 * and network address, so a stranger's guesses block only the stranger.
 *
 * A password that is turned off still serves to `link` its account. At sign-in it fails like a wrong one, so that the
 * answer does not reveal who is an operator.
 */
export async function authenticate(
  given: unknown,
  address: string,
  browser: KnownBrowser | null = null,
  purpose: 'sign-in' | 'link' = 'sign-in',
): Promise<Authentication> {
  const credentials = credentialsSchema.safeParse(given);
  if (!credentials.success) return refused(credentials.error.issues[0]!.message);
  const { email, password } = credentials.data;
  const tried = await inTurn(() => countTry(email, address, browser));
  if (tried.kind === 'refused') return tried;
  if (tried.delayMs > 0) await wait(tried.delayMs);
  return inTurn(() => checkPassword(tried, password, purpose));
}

interface Try extends CountedTry {
  account: Pick<Account, 'id' | 'operator' | 'passwordHash' | 'passwordAskedAt' | 'sessionVersion'> | undefined;
}

async function countTry(email: string, address: string, browser: KnownBrowser | null): Promise<Try | Refused> {
  const [account] = await database().$select<Try['account'][]>`
    select id, operator, "passwordHash", "passwordAskedAt", "sessionVersion"
    from "Account" where email = ${email} and "removedAt" is null`;
  const isKnown = account !== undefined && browser !== null && browser.accounts.includes(account.id);
  const taken = await (isKnown ? countKnownTry(browser.id, account.id) : countStrangersTry(email, address));
  if (taken.kind === 'exceeded')
    return refused(
      isKnown
        ? `Too many tries for this email. ${tryAgainIn(taken.retryInMs)}.`
        : `Too many tries for this email from your network. ${tryAgainIn(taken.retryInMs)}, or use a browser you’ve signed in with before.`,
    );
  return { ...taken, account };
}

async function checkPassword(tried: Try, password: string, purpose: 'sign-in' | 'link'): Promise<Authentication> {
  const { account, left, resetsInMs } = tried;
  const isUsable = account !== undefined && (purpose === 'link' || mayUsePassword(account));
  if (!(await verifyPassword(account?.passwordHash ?? null, password)) || !isUsable) {
    const rest =
      left === 0
        ? `No tries left. ${tryAgainIn(resetsInMs)}.`
        : `${left} ${left === 1 ? 'try' : 'tries'} left in the next ${inWords(resetsInMs)}.`;
    return refused(`Incorrect email or password. ${rest}`);
  }
  await tried.refund();
  // The user asked for a new password but has remembered the old one.
  if (account.passwordAskedAt !== null)
    await database().account.update({ where: { id: account.id }, data: { passwordAskedAt: null } });
  return { kind: 'authenticated', accountId: account.id, sessionVersion: account.sessionVersion };
}
