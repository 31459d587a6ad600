import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { openBrowser } from './browser.ts';

it('a learner who gives up stops waiting for a verdict that never comes, and asks for nothing more', async () => {
  const server = createServer((_request, response) => response.write('data: {"kind":"queued"}\n\n'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const browser = openBrowser(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, '', new Map());
  const states = browser.follow('/events')[Symbol.asyncIterator]();
  expect((await states.next()).value).toEqual({ kind: 'queued' });
  const next = states.next();
  browser.close();
  await expect(next).rejects.toThrow('aborted');
  await expect(browser.load('/')).rejects.toThrow('out of time');
});
