/**
 * A cookie that lists the accounts that have signed in from this browser, and outlives their sessions. Strangers'
 * guesses never count against a known browser, so nobody can lock an account's owner out.
 */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import type { CookieJar } from './cookie-jar.ts';
import { daySeconds } from '#contract/time-units.ts';
import { seal, unseal } from './sealed.ts';
import { sessionCookie } from './session-cookie.ts';

export interface KnownBrowser {
  /** The key under which this browser's tries are counted. */
  id: string;
  /** Most recent sign-in first. */
  accounts: readonly string[];
}

/**
 * next-auth treats any cookie whose name starts with the session cookie's as a chunk of it, and clears it at sign-out.
 */
const browserCookieName = 'known-browser';
const browserMaxAgeSeconds = 365 * daySeconds;

/** A family or lab computer has several accounts. The cap keeps the cookie small. */
const accountsMax = 10;

const purpose = 'known browser';

const payloadSchema = z.object({ browser: z.uuid(), accounts: z.array(z.uuid()).max(accountsMax) });

/** Decodes the cookie. Returns null unless it was sealed with our secret. */
export async function openBrowser(cookie: string | undefined): Promise<KnownBrowser | null> {
  const payload = await unseal(purpose, cookie, payloadSchema);
  return payload ? { id: payload.browser, accounts: payload.accounts } : null;
}

/** Builds the cookie for a browser from which this account has just signed in. */
export function sealBrowser(before: KnownBrowser | null, accountId: string): Promise<string> {
  const others = before?.accounts.filter((other) => other !== accountId) ?? [];
  const token = { browser: before?.id ?? randomUUID(), accounts: [accountId, ...others].slice(0, accountsMax) };
  return seal(purpose, token, browserMaxAgeSeconds);
}

/** Returns null if the request has no valid known-browser cookie. */
export const thisBrowser = (jar: CookieJar): Promise<KnownBrowser | null> =>
  openBrowser(jar.get(browserCookieName)?.value);

/** Adds the account to the cookie. Call it after a successful sign-in. */
export async function rememberBrowser(jar: CookieJar, accountId: string): Promise<void> {
  jar.set(browserCookieName, await sealBrowser(await thisBrowser(jar), accountId), {
    ...sessionCookie().options,
    maxAge: browserMaxAgeSeconds,
  });
}
