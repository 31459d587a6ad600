import { expect, test } from 'vitest';
import { minuteMs } from '#contract/time-units.ts';
import { createSupply } from './supply.ts';

test('processes that work at the same time add up their cores', () => {
  const supply = createSupply();
  for (let atMs = 0; atMs < 20_000; atMs += 1000) for (const cpuMs of [30, 20]) supply.note(cpuMs, atMs, atMs + 1000);
  expect(supply.cores(20_000)).toBe(0.05);
});

test('time without work does not count as starvation', () => {
  const supply = createSupply();
  supply.note(5000, 0, 5000);
  expect(supply.cores(5000)).toBeNull();
  supply.note(5000, minuteMs, minuteMs + 5000);
  expect(supply.cores(2 * minuteMs)).toBe(1);
});

test('a starved judge is forgotten once it gets its cores, or has had no work for five minutes', () => {
  const supply = createSupply();
  supply.note(100, 0, 10_000);
  expect([supply.cores(4 * minuteMs), supply.cores(6 * minuteMs)]).toEqual([0.01, null]);
  supply.note(20_000, 10_000, 20_000);
  expect(supply.cores(20_000)).toBe(2);
});
