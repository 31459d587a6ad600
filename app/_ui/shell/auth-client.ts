/**
 * Signs in and out through next-auth's endpoints. We avoid its React client, which navigates to its own error page when
 * a request fails, and so loses the typed text.
 */
import { examAheadHeader } from '#contract/exam/due.ts';
import { z } from 'zod';
import { bodyTooLarge, isTooLarge } from '#contract/access/body-limits.ts';

const csrfSchema = z.object({ csrfToken: z.string() });
const answerSchema = z.object({ url: z.string() });

export type SignInAnswer = { kind: 'signed-in'; hasExamAhead: boolean } | { kind: 'refused'; message: string };

export const unreachable = 'Couldn’t reach the server. Try again in a moment.';

/** A refusal is a sentence to show. Never throws. */
export async function signIn(email: string, password: string): Promise<SignInAnswer> {
  try {
    const { url, headers } = await post('callback/credentials', { email, password });
    const message = new URL(url, window.location.href).searchParams.get('error');
    return message === null
      ? { kind: 'signed-in', hasExamAhead: headers.has(examAheadHeader) }
      : { kind: 'refused', message };
  } catch (error) {
    return { kind: 'refused', message: isTooLarge(error) ? bodyTooLarge : unreachable };
  }
}

/**
 * Ends this browser's session and goes to the sign-in page or `to`. It uses a full page load, so that nothing of the
 * previous page stays.
 */
export async function signOut(to = '/sign-in'): Promise<void> {
  await post('signout', {});
  window.location.assign(to);
}

async function post(path: string, fields: Record<string, string>): Promise<{ url: string; headers: Headers }> {
  const { csrfToken } = csrfSchema.parse(await (await fetch('/api/auth/csrf', { cache: 'no-store' })).json());
  const answer = await fetch(`/api/auth/${path}`, {
    method: 'POST',
    body: new URLSearchParams({ ...fields, csrfToken, json: 'true' }),
  });
  if (answer.status === 413) throw new Error(bodyTooLarge);
  return { ...answerSchema.parse(await answer.json()), headers: answer.headers };
}
