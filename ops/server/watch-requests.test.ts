import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Registry } from '@prometheus-io/client';
import { expect, onTestFinished, test } from 'vitest';
import { createLog } from '#contract/log/log.ts';
import { routeOf } from './route-of.ts';
import { sendConsoleTo } from './site-process.ts';
import { levelOf, requestContext, watchRequests } from './watch-requests.ts';

const id = '0198c0de-0000-7000-8000-000000000001';

test.each([
  ['/set-up?token=SECRET', '/set-up'],
  ['/password/SECRET', '/password/[token]'],
  [`/records/${id}`, '/records/[token]'],
  ['/invited/SECRET', '/invited/[code]'],
  ['/pasword/SECRET', 'unknown'],
  ['/_next/static/one.js', 'static'],
  ['/api/auth/callback/credentials', '/api/auth/[...nextauth]'],
  ['/katas/outage-postmortem', '/katas/outage-postmortem'],
  [`/attempts/${id}`, `/attempts/${id}`],
])('the log names %s as %s', (url, path) => {
  expect(routeOf(url).path).toBe(path);
});

test('saves, files, streams and probes stay out of the log unless they fail', () => {
  const level = (url: string, status = 200, ms = 1) => levelOf(routeOf(url).kind, status, ms);
  for (const url of [`/api/drafts/${id}`, '/api/time', '/favicon.ico', `/api/runs/${id}/events`, '/metrics'])
    expect([level(url), level(url, 200, 9000), level(url, 500)]).toEqual(['debug', 'debug', 'error']);
  expect([level('/'), level('/', 200, 9000), level('/api/ready', 503)]).toEqual(['info', 'warn', 'debug']);
});

test('the log files a request’s error under the id that its answer carries', async () => {
  const lines: unknown[] = [];
  const write = (line: string): void => void lines.push(JSON.parse(line));
  const log = createLog('site', { level: 'info', readable: false, context: requestContext, write });
  const reporter = { ...console };
  sendConsoleTo(log, reporter);
  const registry = new Registry();
  const watch = watchRequests(log, registry);
  const answered = Promise.withResolvers<unknown>();
  const server = createServer((request, response) =>
    watch(request, response, async () => {
      answered.resolve(once(response, 'close'));
      await once(request.resume(), 'end');
      reporter.error('⨯', new TypeError('broken'), { source: 'a learner’s text' });
      response.writeHead(500).end();
    }),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');

  const { headers } = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/standing`);
  await answered.promise;
  const requestId = headers.get('x-request-id');
  expect(lines).toMatchObject([
    { requestId, level: 'error', msg: 'TypeError: broken' },
    { requestId, level: 'error', route: '/standing', status: 500 },
  ]);
  expect(JSON.stringify(lines)).not.toContain('learner');
  expect(await registry.metrics()).toContain('_count{method="GET",route="/standing",status="5xx"} 1');
});
