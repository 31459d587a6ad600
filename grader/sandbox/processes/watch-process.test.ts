import { spawn } from 'node:child_process';
import { expect, test, vi } from 'vitest';
import type * as processUsage from './process-usage.ts';
import { within } from './watch-process.ts';

/** Two of every three polls fail, including the first. */
vi.mock('./process-usage.ts', async (original) => {
  const real = await original<typeof processUsage>();
  let looks = 0;
  return {
    ...real,
    readUsage: (pid: number) => (looks++ % 3 === 2 ? real.readUsage(pid) : Promise.resolve(undefined)),
  };
});

test('the time limit is enforced even if some polls fail', async () => {
  const child = spawn(process.execPath, ['-e', 'for (;;);']);
  const allowance = { cpuMs: 100, idleMs: 60_000, memoryMib: 1024 };
  const outcome = await within(child.pid!, allowance, () => new Promise(() => {}));
  child.kill('SIGKILL');
  expect(outcome).toEqual({ kind: 'exhausted', resource: 'time', limit: 100 });
});
