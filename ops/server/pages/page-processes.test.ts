// @slow
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { root } from '#ops/build/root.ts';
import { passOn } from '../front/pass-on.ts';
import { serve } from '../front/testing/serve.ts';
import { pageProcessCount } from './page-process-count.ts';
import { choose, startPageProcesses } from './page-processes.ts';
import { type Listening, newSocketPath, removeSocket } from './page-socket.ts';

const toy = 'ops/server/pages/testing/toy-page.ts';

test.each([
  [1, 2, 1, 1],
  [2, 64, 2, 1],
  [3, 64, 3, 1],
  [4, 5, 4, 2],
  [8, 16, 8, 4],
  [64, 256, 64, 4],
  [8, 8, 8, 3],
  [8, 4, 8, 1],
  [8, 4, 0, 4],
])('%i cores and %d GB, with %i slots for the judge, run %i page processes', (cores, gigabytes, judgeSlots, count) => {
  expect(pageProcessCount({ cores, memoryBytes: gigabytes * 1e9, judgeSlots })).toBe(count);
});

describe('a request', () => {
  const running = [{ busy: 2 }, { busy: 1 }, { busy: 1 }];

  test('a request goes to the first of the least busy processes', () => {
    expect(choose(running, 'GET /cohorts/[id]/people')).toBe(running[1]);
    expect(choose([], 'GET /')).toBeUndefined();
  });

  test.each(['POST /cohorts/[id]/people', 'GET /records/[token]', 'HEAD /records/[token]'])(
    'a request for %s always goes to the first page process',
    (address) => expect(choose(running, address)).toBe(running[0]),
  );
});

test('a page process’s socket lies in a private folder with a short path', () => {
  const path = newSocketPath([join(tmpdir(), 'x'.repeat(80)), '/no/such/folder', '/tmp']);
  onTestFinished(() => removeSocket(path));
  expect(dirname(dirname(path))).toBe('/tmp');
  expect(statSync(dirname(path)).mode & 0o777).toBe(0o700);
  expect(() => newSocketPath(['/no/such/folder'])).toThrow('set TMPDIR');
});

test('a page process comes back when it is killed or loses its socket, and requests wait for it', async () => {
  const lines: string[] = [];
  const pages = startPageProcesses(1, toy, (line) => lines.push(line));
  onTestFinished(async () => void (await pages.stop()));
  const { ask } = await serve((request, response) =>
    passOn(pages, { request, body: { kind: 'none' }, response }, Infinity),
  );
  const first = Number((await ask('/')).text);
  const { socketPath } = pages.running()[0]!;

  process.kill(first, 'SIGKILL');
  const second = Number((await ask('/')).text);
  expect(pages.running()).toMatchObject([{ pid: second }]);
  expect(lines).toEqual(['A page process exited (SIGKILL); restarting in 0.25 s.']);
  expect(existsSync(dirname(socketPath))).toBe(false);

  const cleaned = pages.running()[0]!;
  removeSocket(cleaned.socketPath);
  cleaned.agent.destroy();
  const third = Number((await ask('/')).text);
  expect(new Set([first, second, third]).size).toBe(3);
  expect(pages.running()).toMatchObject([{ pid: third }]);

  await pages.stop();
  expect(pages.running()).toEqual([]);
});

test.each(['before', 'after'])('a page process ends if its front dies %s it has started', async (when) => {
  const page = fork(join(root, toy), { execArgv: [] });
  const exited = once(page, 'exit');
  const [listening] = when === 'after' ? ((await once(page, 'message')) as [Listening]) : [];
  page.disconnect();
  expect(await exited).toEqual([0, null]);
  if (listening) expect(existsSync(dirname(listening.socketPath))).toBe(false);
});
