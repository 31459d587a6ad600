import { expect, it } from 'vitest';
import { countWriters, paceMs } from './pace.ts';

const deadlineAt = new Date('2026-03-01T11:00:00Z');
const before = (seconds: number) => new Date(deadlineAt.getTime() - seconds * 1000);

it.each([
  [1, undefined],
  [119, undefined],
  [120, 3000],
  [200, 5000],
  [400, 10_000],
  [4000, 10_000],
])('with %i learners typing, the pause between saves is %s ms', (writers, ms) => {
  expect(paceMs(writers, deadlineAt, before(600))).toBe(ms);
  expect(paceMs(writers, null, before(0))).toBe(ms);
});

it.each([
  [70, 10_000],
  [64, 4000],
  [60, undefined],
  [1, undefined],
  [-3, undefined],
  [-4, 10_000],
])('a pause between saves, %i s before the deadline, avoids the last minute and the grace period', (seconds, ms) => {
  expect(paceMs(4000, deadlineAt, before(seconds))).toBe(ms);
});

it('an account counts as one writer for half a minute after its last save', () => {
  const note = countWriters();
  expect([note('a', 0), note('b', 10_000), note('a', 20_000), note('c', 39_999)]).toEqual([1, 2, 2, 3]);
  expect([note('c', 40_000), note('c', 50_000)]).toEqual([2, 1]);
});
