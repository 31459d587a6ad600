import { expect, it } from 'vitest';
import { cpuTimeOf } from './cpu-time.ts';
import { createLedger } from './people/ledger.ts';
import { compareLessons, meterPhases } from './phases.ts';

it('the load benchmark keeps the arrival’s slow pages out of the lesson', async () => {
  const ledger = createLedger();
  const pages = [[4000, 3000], [20]];
  async function during() {
    ledger.waits.page.push(...pages.shift()!);
    if (pages.length === 0) ledger.waits.verdict.push(900);
    return cpuTimeOf(() => 0);
  }
  const past = Promise.resolve();
  const { arrival, lesson } = await meterPhases({ during }, ledger, { arrived: past, timeUp: past, answered: past });
  expect(arrival.waits).toMatchObject({ page: { count: 2, p95: 4000 }, verdict: null });
  expect(lesson.waits).toMatchObject({ page: { count: 1, p95: 20 }, verdict: { count: 1, p95: 900 } });
});

it('the load benchmark compares lessons by the second, without its own CPU time', () => {
  const own = { seconds: 10, cpuMs: { ...cpuTimeOf(() => 100), sandbox: 500, generator: 9000 } };
  const other = { seconds: 20, cpuMs: cpuTimeOf(() => 400) };
  expect(compareLessons(own, other)).toEqual({
    outsideSandbox: { ownMs: 40, otherMs: 80, ratio: 0.5 },
    installation: { ownMs: 90, otherMs: 100, ratio: 0.9 },
  });
  expect(compareLessons(own, { ...other, seconds: 0 })).toBeNull();
});
