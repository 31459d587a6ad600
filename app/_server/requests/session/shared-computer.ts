/** Stops the next person at a computer from continuing somebody else's sign-on. */
import { cookies } from 'next/headers';
import { signOnSettings } from '#server/settings.ts';
import { sessionCookie } from './session-cookie.ts';
import { sessionMaxAgeSeconds } from './session-token.ts';

const mark = 'signed-out';

/** The prefix stops the institution's other hosts from planting such a cookie. */
export const signOnCookieName = (step: string): string =>
  `${sessionCookie().options.secure ? '__Host-' : ''}sign-on-${step}`;

/** Forgets an unfinished first sign-on (sign-on/cookies.ts). Every sign-in and sign-out does. */
export async function dropArrival(): Promise<void> {
  if (signOnSettings() === null) return;
  (await cookies()).set(signOnCookieName('arrival'), '', { ...sessionCookie().options, maxAge: 0 });
}

/** The provider's own session outlives ours, so without this mark, one click would undo a sign-out. */
export async function markSignedOut(marked: boolean): Promise<void> {
  if (signOnSettings() === null) return;
  (await cookies()).set(mark, '1', { ...sessionCookie().options, maxAge: marked ? sessionMaxAgeSeconds : 0 });
  await dropArrival();
}

export const hasSignedOut = async (): Promise<boolean> => (await cookies()).has(mark);
