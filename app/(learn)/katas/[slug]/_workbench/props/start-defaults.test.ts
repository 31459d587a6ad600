import { expect, test } from 'vitest';
import { firstMode, hasFreshVerdict, usualLanguage } from './start-defaults.ts';

const endedAt = new Date('2026-03-02T10:00:00Z');
const failed = { passed: null };
const passed = { passed: { submission: 's', at: endedAt, usedMs: 1, inTime: true, part: null } };

test('practice is the default until a first pass, and then timed', () => {
  expect(firstMode(null, [])).toBe('practice');
  expect(firstMode(null, [failed, failed])).toBe('practice');
  expect(firstMode(null, [failed, passed])).toBe('timed');
});

test('a mode in the address overrides the default', () => {
  expect(firstMode('timed', [])).toBe('timed');
  expect(firstMode('practice', [passed])).toBe('practice');
});

test('the last verdict is unfolded for ten minutes after its attempt has ended', () => {
  const last = { state: { kind: 'ended', end: 'handed-in', endedAt }, submissions: 1, passed: null } as const;
  const after = (minutes: number) => new Date(endedAt.getTime() + minutes * 60_000);
  expect(hasFreshVerdict(last, after(9))).toBe(true);
  expect(hasFreshVerdict(last, after(10))).toBe(false);
  expect(hasFreshVerdict({ ...last, submissions: 0 }, after(0))).toBe(false);
  expect(hasFreshVerdict(undefined, after(0))).toBe(false);
});

test('a learner who finished after a pass lands on the task, but sees a pass that ending submitted', () => {
  const endingAt = (at: Date) =>
    ({ ...passed, state: { kind: 'ended', end: 'handed-in', endedAt: at }, submissions: 1 }) as const;
  const later = new Date(endedAt.getTime() + 5000);
  expect(hasFreshVerdict(endingAt(later), later)).toBe(false);
  expect(hasFreshVerdict(endingAt(endedAt), later)).toBe(true);
});

test('the page offers the language last used, unless it earns no points', () => {
  const offered = ([null, 'python', 'typescript'] as const).map((last) =>
    usualLanguage(last, ['javascript', 'python']),
  );
  expect(offered).toEqual(['javascript', 'python', 'javascript']);
});
