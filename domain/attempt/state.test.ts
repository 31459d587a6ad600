import { describe, expect, it } from 'vitest';
import { graceMs } from '#contract/attempt/attempt.ts';
import { usedMs } from '#contract/attempt/used-time.ts';
import { attemptState, deadlineOf, inTime, isAtWork, takesWork } from './state.ts';

const startedAt = new Date('2026-03-01T10:00:00Z');
const deadlineAt = new Date('2026-03-01T10:20:00Z');
const after = (ms: number): Date => new Date(deadlineAt.getTime() + ms);
const open = { startedAt, deadlineAt, endedAt: null, end: null };

it('the deadline is the start, the limit and every granted minute', () => {
  expect(deadlineOf(startedAt, 1200, [])).toEqual(deadlineAt);
  expect(deadlineOf(startedAt, 1200, [5, 2])).toEqual(after(7 * 60_000));
  expect(deadlineOf(startedAt, null, [5])).toBeNull();
});

describe('the deadline', () => {
  it.each([
    ['a millisecond before the deadline', -1, true],
    ['at the deadline', 0, true],
    ['at the end of the grace', graceMs, true],
    ['a millisecond after it', graceMs + 1, false],
  ])('work counts only until the grace period ends: %s (%s ms)', (_when, ms, expected) => {
    expect(inTime(open, after(ms))).toBe(expected);
    expect(attemptState(open, after(ms)).kind).toBe(expected ? 'open' : 'expiring');
  });

  it('work is never late without a time limit', () => {
    const practice = { ...open, deadlineAt: null };
    expect(inTime(practice, after(1e12))).toBe(true);
    expect(attemptState(practice, after(1e12))).toEqual({ kind: 'open' });
  });
});

it('an attempt that has ended stays as it ended, however late it is', () => {
  const row = { ...open, endedAt: deadlineAt, end: 'handed_in' as const };
  expect(attemptState(row, after(1e9))).toEqual({ kind: 'ended', end: 'handed-in', endedAt: deadlineAt });
});

it('time used stops at the limit during the grace period, grows in overtime and is never negative', () => {
  expect(usedMs(open, after(-1000))).toBe(1_199_000);
  expect(usedMs(open, after(graceMs))).toBe(1_200_000);
  expect(usedMs(open, after(graceMs + 1))).toBe(1_203_001);
  expect(usedMs({ ...open, deadlineAt: null }, after(5000))).toBe(1_205_000);
  expect(usedMs(open, new Date(startedAt.getTime() - 5))).toBe(0);
});

it('an attempt accepts work while it is open or in overtime', () => {
  expect(takesWork(open)).toBe(true);
  expect(takesWork({ ...open, endedAt: deadlineAt, end: 'expired' })).toBe(true);
  expect(takesWork({ ...open, endedAt: deadlineAt, end: 'handed_in' })).toBe(false);
  expect(takesWork({ ...open, endedAt: deadlineAt, end: 'abandoned' })).toBe(false);
});

it('a learner is at work until the grace ends, or in practice for two hours after a save', () => {
  expect(isAtWork(open, null, after(graceMs))).toBe(true);
  expect(isAtWork(open, null, after(graceMs + 1))).toBe(false);
  expect(isAtWork({ ...open, endedAt: startedAt }, null, after(0))).toBe(false);
  const practice = { ...open, deadlineAt: null };
  expect(isAtWork(practice, after(0), after(7_200_000))).toBe(true);
  expect(isAtWork(practice, after(0), after(7_200_001))).toBe(false);
});
