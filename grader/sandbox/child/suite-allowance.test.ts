import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SuiteAllowance, tooSlow } from './suite-allowance.ts';

/** How many such calls the allowance pays for, up to 10,000. */
function callsPaid(cpuMs: number, { searchSteps = 0, units = 0, allowance = new SuiteAllowance() } = {}): number {
  for (let calls = 0; calls < 10_000; calls++) {
    allowance.earn(units);
    allowance.charge(cpuMs, searchSteps);
    if (allowance.isSpent) return calls;
  }
  return Infinity;
}

test('a suite gets the time that the error and the manual state', () => {
  expect(callsPaid(7)).toBe(Infinity);
  expect(callsPaid(17)).toBe(200);
  expect(callsPaid(17, { units: 10_000 })).toBe(400);
  const figures = '2 s of CPU time, plus 7 ms per call and 0.5 ms per 1,000 characters of history';
  expect(tooSlow).toContain(figures);
  expect(readFileSync(join(import.meta.dirname, '../../../docs/reference/kata-folders.md'), 'utf8')).toContain(figures);
});

test.each([412, 1_000])('a suite that used all its time in %i calls has time for calls of twice the cost', (calls) => {
  const ownMs = (2_000 + calls) / calls;
  const searchMs = (15_000 + 50 * calls) / calls;
  // Only a program with few events gets more executions than before.
  const callsNow = calls === 1_000 ? Infinity : calls;
  expect(callsPaid(2 * ownMs)).toBeGreaterThanOrEqual(callsNow);
  expect(callsPaid(2 * searchMs, { searchSteps: 1e9 })).toBeGreaterThanOrEqual(callsNow);
});

test('the dearest search for a linearization is free in every call', () => {
  expect(callsPaid(40, { searchSteps: 450_000 })).toBe(Infinity);
});

test('a suite that searches in a loop is stopped within 25 s', () => {
  expect(900 * callsPaid(900, { searchSteps: 1e9 })).toBeLessThan(25_000);
  expect(new SuiteAllowance().allowsCall(2_000, 1e9)).toBe(true);
  expect(new SuiteAllowance().allowsCall(2_500, 1e9)).toBe(false);
});

test('cheap steps save up no time for the author’s own code', () => {
  const allowance = new SuiteAllowance();
  allowance.charge(0, 1e9);
  expect(callsPaid(17, { allowance })).toBe(200);
});

test('a failure brings more time, but only once', () => {
  const allowance = new SuiteAllowance();
  allowance.extend();
  allowance.extend();
  expect(callsPaid(17, { allowance })).toBe(1_700);
});

test('the share is that of the nearer limit', () => {
  const allowance = new SuiteAllowance();
  allowance.charge(600, 0);
  expect(allowance.peakShare).toBe(0.6);
  allowance.charge(600, 0);
  allowance.charge(600, 0);
  expect(allowance.peakShare).toBe(0.9);
});
