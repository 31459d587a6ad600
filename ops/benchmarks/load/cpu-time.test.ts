// @slow
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { type Reading, type Role, roleOf, usedBetween } from './cpu-time.ts';
import { canMeter, openMeter } from './meter.ts';

type Row = [pid: number, parent: number, role: Role, ownMs: number, endedMs: number];

/** The parts that used any time. */
function used(before: Row[], after: Row[]): Record<string, number> {
  const read = (rows: Row[]): Map<number, Reading> =>
    new Map(rows.map(([pid, parent, role, ownMs, endedMs]) => [pid, { pid, parent, role, ownMs, endedMs }]));
  return Object.fromEntries(Object.entries(usedBetween(read(before), read(after))).filter(([, ms]) => ms !== 0));
}

const worker = (ownMs: number, endedMs: number): Row => [2, 1, 'worker', ownMs, endedMs];
const keeper: Row = [3, 2, 'sandbox', 10, 0];
const sandbox = (ownMs: number): Row => [4, 3, 'sandbox', ownMs, 0];

it('the meter charges each part for its old and new processes since the last reading', () => {
  const after: Row[] = [worker(130, 0), keeper, sandbox(500), [5, 1, 'postgres', 70, 0]];
  expect(used([worker(100, 0), keeper, sandbox(300)], after)).toEqual({ worker: 30, sandbox: 200, postgres: 70 });
});

it('the meter charges an ended sandbox process once, and to the sandbox', () => {
  expect(used([worker(100, 0), keeper, sandbox(300)], [worker(100, 350)])).toEqual({ sandbox: 40 });
});

it('a killed worker does not make the measured CPU time negative', () => {
  const after: Row[] = [
    [1, 0, 'supervisor', 0, 900],
    [6, 1, 'worker', 20, 0],
  ];
  expect(used([[1, 0, 'supervisor', 0, 0], worker(900, 0), keeper, sandbox(300)], after)).toEqual({ worker: 20 });
});

it.each<[Role, string, Role]>([
  ['supervisor', 'postgres -D data -c listen_addresses=127.0.0.1', 'postgres'],
  ['supervisor', '/home/postgres/node worker/main.ts', 'worker'],
  ['supervisor', '/home/postgres/node ops/server/front/main.ts', 'front'],
  ['front', 'node', 'pages'],
  ['worker', 'esbuild', 'sandbox'],
])('a child of the %s that runs “%s” counts as %s', (parent, command, role) => {
  expect(roleOf(parent, command)).toBe(role);
});

it('the meter counts a real child that starts and ends between two readings', async ({ skip }) => {
  skip(!canMeter, 'It needs /proc.');
  const burn = 'while (process.cpuUsage().user < 200_000);';
  const script = `process.on('message', () => process.send(child_process.spawnSync(process.execPath, ['-e', '${burn}']).status))`;
  const parent = spawn(process.execPath, ['-e', script], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
  onTestFinished(() => void parent.kill());
  const meter = openMeter(new Map([[parent.pid!, 'worker']]));
  const time = await meter.during(() => {
    parent.send('go');
    return once(parent, 'message');
  });
  expect(time.sandbox).toBeGreaterThanOrEqual(180);
  expect(meter.pidsOf('worker', 'sandbox')).toEqual([parent.pid]);
});
