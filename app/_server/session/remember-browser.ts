/** Reads and writes the known-browser cookie (known-browser.ts) on the current request. */
import { cookies } from 'next/headers';
import {
  browserCookieName,
  browserMaxAgeSeconds,
  openBrowser,
  sealBrowser,
  type KnownBrowser,
} from './known-browser.ts';

/** Returns null if the request has no valid known-browser cookie. */
export const thisBrowser = async (): Promise<KnownBrowser | null> =>
  openBrowser((await cookies()).get(browserCookieName)?.value, secret());

/** Adds the account to the cookie. Call it after a successful sign-in. */
export async function rememberBrowser(accountId: string): Promise<void> {
  (await cookies()).set(browserCookieName, await sealBrowser(await thisBrowser(), accountId, secret()), {
    httpOnly: true,
    sameSite: 'lax',
    path: '/',
    secure: process.env['NEXTAUTH_URL']?.startsWith('https://') ?? false,
    maxAge: browserMaxAgeSeconds,
  });
}

function secret(): string {
  const secret = process.env['NEXTAUTH_SECRET'];
  if (secret === undefined) throw new Error('NEXTAUTH_SECRET is not set.');
  return secret;
}
