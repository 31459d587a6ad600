/** Stops the next person at a computer from continuing somebody else's sign-on. */
import { signOnSettings } from '#contract/installation/sign-on-settings.ts';
import type { CookieJar } from './cookie-jar.ts';
import { sessionCookie } from './session-cookie.ts';
import { sessionMaxAgeSeconds } from './session-token.ts';

const mark = 'signed-out';

/** The prefix stops the institution's other hosts from planting such a cookie. */
export const signOnCookieName = (step: string): string =>
  `${sessionCookie().options.secure ? '__Host-' : ''}sign-on-${step}`;

/** Forgets an unfinished first sign-on (sign-on/cookies.ts). Every sign-in and sign-out does. */
export function dropArrival(jar: CookieJar): void {
  if (signOnSettings() === null) return;
  jar.set(signOnCookieName('arrival'), '', { ...sessionCookie().options, maxAge: 0 });
}

/** The provider's own session outlives ours, so without this mark, one click would undo a sign-out. */
export function markSignedOut(jar: CookieJar, marked: boolean): void {
  if (signOnSettings() === null) return;
  jar.set(mark, '1', { ...sessionCookie().options, maxAge: marked ? sessionMaxAgeSeconds : 0 });
  dropArrival(jar);
}

export const hasSignedOut = (jar: CookieJar): boolean => jar.get(mark) !== undefined;
