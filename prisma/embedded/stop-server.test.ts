import { PassThrough } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stopServer } from './stop-server.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Stops a server that ends only at the request `obeyed`, and returns every request that it got. */
async function requestsUntil(obeyed: string, how: 'cleanly' | 'at once'): Promise<string[]> {
  const requests: string[] = [];
  const ended = Promise.withResolvers<void>();
  const ask = (request: unknown): boolean => {
    if (request === obeyed) ended.resolve();
    return requests.push(String(request)) > 0;
  };
  const stdin = Object.assign(new PassThrough(), { destroy: () => (ask('clean stop'), stdin) }) as PassThrough;
  await Promise.all([stopServer({ stdin, kill: ask }, ended.promise, how), vi.runAllTimersAsync()]);
  return requests;
}

test.each([
  ['clean stop', ['clean stop']],
  ['SIGQUIT', ['clean stop', 'SIGQUIT']],
  ['SIGKILL', ['clean stop', 'SIGQUIT', 'SIGKILL']],
])('a server that obeys only a %s ends, and gets nothing harsher', async (obeyed, requests) => {
  expect(await requestsUntil(obeyed, 'cleanly')).toEqual(requests);
});

test('an immediate stop skips the clean shutdown', async () => {
  expect((await requestsUntil('SIGQUIT', 'at once'))[0]).toBe('SIGQUIT');
});
