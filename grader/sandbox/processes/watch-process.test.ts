import { spawn } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { totalCpuMsOf } from '../limits.ts';
import type * as processUsage from './process-usage.ts';
import { readUsage, usageSource } from './process-usage.ts';
import { pauseMsBefore, within } from './watch-process.ts';

/** Two of every three polls fail, including the first. */
vi.mock('./process-usage.ts', async (original) => {
  const real = await original<typeof processUsage>();
  let looks = 0;
  return {
    ...real,
    readUsage: vi.fn((pid: number) => (looks++ % 3 === 2 ? real.readUsage(pid) : Promise.resolve(undefined))),
  };
});

test('the time limit is enforced even if some polls fail', async () => {
  const child = spawn(process.execPath, ['-e', 'for (;;);']);
  const allowance = { cpuMs: 100, idleMs: 60_000, memoryMib: 1024 };
  const outcome = await within(child.pid!, allowance, () => new Promise(() => {}));
  child.kill('SIGKILL');
  expect(outcome).toEqual({ kind: 'exhausted', resource: 'time', limit: 100 });
});

test.each([
  [undefined, 0, 300],
  [9, 0, 900],
  [undefined, 2_000, 500],
  [9, 1_000, 1_200],
])(
  'a process that keeps reporting progress with cpuFactor %s and %i events is stopped after %i ms',
  async (own, events, limit) => {
    let cpuMs = 0;
    let getsOn = (): void => undefined;
    onTestFinished(() => void vi.mocked(readUsage).mockReset());
    vi.mocked(readUsage).mockImplementation(() => {
      getsOn();
      return Promise.resolve({ cpuMs: (cpuMs += 60), residentMib: 0 });
    });
    const outcome = await within(0, { cpuMs: 100, cpuFactor: own, idleMs: 60_000, memoryMib: 1024 }, (report) => {
      getsOn = () => report({ events });
      return new Promise(() => {});
    });
    expect(outcome).toEqual({ kind: 'exhausted', resource: 'time', limit });
  },
);

test('time in a folder kata’s suite does not count against the submission’s total', async () => {
  let cpuMs = 0;
  let getsOn = (): void => undefined;
  onTestFinished(() => void vi.mocked(readUsage).mockReset());
  vi.mocked(readUsage).mockImplementation(() => {
    getsOn();
    return Promise.resolve({ cpuMs: (cpuMs += 60), residentMib: 0 });
  });
  const outcome = await within(0, { cpuMs: 100, idleMs: 60_000, memoryMib: 1024 }, (report) => {
    getsOn = () => report({ suiteMs: Math.min(cpuMs, 600) });
    return new Promise(() => {});
  });
  expect(outcome).toEqual({ kind: 'exhausted', resource: 'time', limit: 300 });
  expect(cpuMs).toBeGreaterThan(900);
});

test('events and executions earn nothing for an endless loop', async () => {
  let cpuMs = 0;
  onTestFinished(() => void vi.mocked(readUsage).mockReset());
  vi.mocked(readUsage).mockImplementation(() => Promise.resolve({ cpuMs: (cpuMs += 60), residentMib: 0 }));
  const outcome = await within(
    0,
    { cpuMs: 100, earningExecutions: 1_000, idleMs: 60_000, memoryMib: 1024 },
    (report) => {
      report({ events: 1_000_000, executions: 1_000 });
      return new Promise(() => {});
    },
  );
  expect(outcome).toEqual({ kind: 'exhausted', resource: 'time', limit: 100 });
});

test.each([
  [undefined, 400, 300],
  [1_000, 400, 900],
  [1_000, 5_000, 1_800],
])('if %s executions earn time, a process that reports %i is stopped after %i ms', async (most, executions, limit) => {
  let cpuMs = 0;
  let getsOn = (): void => undefined;
  onTestFinished(() => void vi.mocked(readUsage).mockReset());
  vi.mocked(readUsage).mockImplementation(() => {
    getsOn();
    return Promise.resolve({ cpuMs: (cpuMs += 60), residentMib: 0 });
  });
  const allowance = { cpuMs: 100, earningExecutions: most, idleMs: 60_000, memoryMib: 1024 };
  const outcome = await within(0, allowance, (report) => {
    getsOn = () => report({ executions });
    return new Promise(() => {});
  });
  expect(outcome).toEqual({ kind: 'exhausted', resource: 'time', limit });
});

test('events earn at most five minutes', () => {
  expect(totalCpuMsOf({ cpuMs: 5_000, cpuFactor: 9 }, 6_000_000)).toBe(345_000);
});

test.for<[Parameters<typeof pauseMsBefore>[0], number]>([
  [{ cpuMs: 10_000, residentMib: 1024 }, 50],
  [{ cpuMs: 5000, residentMib: 256 }, 32],
  [{ cpuMs: 5000, residentMib: 20 }, 4],
  [{ cpuMs: 30, residentMib: 256 }, 4],
])('polls come sooner as a limit nears: with %o left, after %i ms', ([left, pauseMs], { skip }) => {
  skip(usageSource.name !== '/proc', 'It needs /proc.');
  expect(pauseMsBefore(left)).toBe(pauseMs);
});
