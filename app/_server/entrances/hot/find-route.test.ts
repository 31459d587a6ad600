import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { timePath } from '#contract/attempt/server-time.ts';
import { fromThisMachineHeader } from '#contract/site/site-process.ts';
import { withClock } from '#domain/clock.ts';
import { findRoute } from './find-route.ts';
import { askRoute } from './testing/ask-route.ts';

test.each([
  '/api/health',
  '/api/%68ealth',
  '/api/drafts/a%2Fb',
  '/api/drafts/leisure',
  '/api/drafts/leisure/a/b',
  '/api/auth/callback/credentials',
])('%s is answered without Next', (path) => expect(findRoute(path)).not.toBeNull());

test.each([
  '/',
  '/api/ready',
  '/API/health',
  '/api/health/',
  '/api%2Fhealth',
  '/api/drafts/',
  '/api/drafts/leisure/a',
  '/api/auth',
  '/api/auth/csrf/',
])('%s is left to Next', (path) => expect(findRoute(path)).toBeNull());

test.each([
  ['OPTIONS', '/api/drafts/x', 204, 'GET, HEAD, OPTIONS, PUT'],
  ['DELETE', '/api/drafts/x', 405, 'GET, HEAD, OPTIONS, PUT'],
  ['HEAD', '/api/runs', 405, 'OPTIONS, POST'],
  ['HEAD', '/api/attempts/x?y=1', 401, null],
])('%s %s answers %i', async (method, address, status, allowed) => {
  const answer = await askRoute(address, { method });
  expect([answer.status, answer.headers.get('allow')]).toEqual([status, allowed]);
});

test('a countdown learns the site’s time, without a session or the database', async () => {
  const answer = await withClock(new Date(1234), () => askRoute(timePath));
  expect([answer.headers.get('cache-control'), await answer.json()]).toEqual(['no-store', { serverNow: 1234 }]);
});

test('a load balancer learns that a site without a page process is unavailable', async () => {
  const answer = await askRoute('/api/health', {}, { servesPages: () => false });
  expect([answer.status, await answer.json()]).toEqual([503, { status: 'unavailable' }]);
});

test('another machine reads no metrics without a token', async () => {
  expect((await askRoute('/metrics', { headers: { [fromThisMachineHeader]: '0' } })).status).toBe(403);
});

test('plain Node loads the hot routes without loading Next', () => {
  const program = `
    (await import('node:module')).registerHooks({
      resolve: (name, context, next) => (/^next($|[/])/.test(name) && console.log(context.parentURL), next(name, context)),
    });
    await import(${JSON.stringify(new URL('find-route.ts', import.meta.url))});`;
  expect(execFileSync(process.execPath, ['--input-type=module', '--eval', program], { encoding: 'utf8' })).toBe('');
});
