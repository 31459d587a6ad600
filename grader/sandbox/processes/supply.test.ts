import { expect, test } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { createSupply, type Supply } from './supply.ts';

/** Notes `seconds` in which `processes` get `cores` between them. */
function work(supply: Supply, fromMs: number, seconds: number, processes: number, cores: number): void {
  for (let atMs = fromMs; atMs < fromMs + 1000 * seconds; atMs += 50)
    for (let process = 0; process < processes; process += 1) supply.note((50 * cores) / processes, atMs, atMs + 50);
}

test.each([
  { machine: 2, processes: 16, got: 0.32, share: 0.16 },
  { machine: 8, processes: 8, got: 0.4, share: 0.05 },
  { machine: 2, processes: 16, got: 2, share: 1 },
  { machine: 8, processes: 1, got: 1, share: 1 },
])('$processes processes that get $got of $machine cores have a share of $share', ({ machine, processes, ...row }) => {
  const supply = createSupply(machine);
  work(supply, 0, 20, processes, row.got);
  expect(supply.share(20_000)).toBeCloseTo(row.share);
});

test('a rush of more jobs than cores does not count against the quiet time after it', () => {
  const supply = createSupply(8);
  work(supply, 0, 2, 64, 8);
  work(supply, 2000, 18, 1, 1);
  expect(supply.share(20_000)).toBeGreaterThan(0.8);
});

test('giving way to pages for ten seconds costs only half of a sample', () => {
  const supply = createSupply(2);
  work(supply, 0, 10, 2, 0);
  expect(supply.share(10_000)).toBeNull();
  work(supply, 10_000, 10, 2, 2);
  expect(supply.share(20_000)).toBeCloseTo(0.5, 1);
});

test('time without work does not count as starvation', () => {
  const supply = createSupply(2);
  work(supply, 0, 10, 1, 1);
  work(supply, minuteMs, 10, 1, 1);
  expect(supply.share(2 * minuteMs)).toBe(1);
});

test('a starved judge is forgotten once it gets its cores, or has had no work for five minutes', () => {
  const supply = createSupply(2);
  work(supply, 0, 20, 1, 0.01);
  expect([supply.share(4 * minuteMs), supply.share(6 * minuteMs)]).toEqual([0.01, null]);
  work(supply, 20_000, 20, 1, 1);
  expect(supply.share(40_000)).toBe(1);
});
