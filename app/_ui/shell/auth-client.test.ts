import { afterEach, expect, test, vi } from 'vitest';
import { signIn } from './auth-client.ts';

const json = (value: unknown, status = 200) => new Response(JSON.stringify(value), { status });
const answers = (answer: () => Response) => {
  vi.stubGlobal('window', { location: { href: 'http://dojo.test/sign-in' } });
  vi.stubGlobal('fetch', async (path: string) => (path === '/api/auth/csrf' ? json({ csrfToken: 't' }) : answer()));
};
afterEach(() => vi.unstubAllGlobals());

test('the right password signs in', async () => {
  answers(() => json({ url: 'http://dojo.test/' }));
  expect(await signIn('a@b.c', 'x')).toEqual({ kind: 'signed-in', hasExamAhead: false });
});

test('a refused sign-in shows the server’s own sentence', async () => {
  const message = 'E-mail and password do not match. 4 tries left in the next 10 minutes.';
  answers(() => json({ url: `http://dojo.test/sign-in?error=${encodeURIComponent(message)}` }, 401));
  expect(await signIn('a@b.c', 'x')).toEqual({ kind: 'refused', message });
});

test.each([
  ['answers with a page of its own', () => new Response('<!doctype html>', { status: 500 })],
  [
    'is not there',
    () => {
      throw new TypeError('fetch failed');
    },
  ],
  ['answers something else', () => json({})],
])('signing in reports a failure, and does not throw, if the server %s', async (_, answer) => {
  answers(answer);
  expect(await signIn('a@b.c', 'x')).toMatchObject({ kind: 'refused' });
});

test('a sign-in that is too large says so', async () => {
  answers(() => json({}, 413));
  expect(await signIn('a@b.c', 'x')).toEqual({ kind: 'refused', message: expect.stringContaining('too large') });
});
