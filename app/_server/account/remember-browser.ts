/** The cookie by which a browser is known again (known-browser.ts), on the request at hand. */
import { cookies } from 'next/headers';
import { browserCookieName, browserMaxAgeSeconds, openBrowser, sealBrowser } from './known-browser.ts';
import type { KnownBrowser } from './known-browser.ts';

export const thisBrowser = async (): Promise<KnownBrowser | null> =>
  openBrowser((await cookies()).get(browserCookieName)?.value, secret());

/** After this account has signed in with it. */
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
