import { expect, test } from 'vitest';
import { gapsBetween, inTimeOrder, mark } from './timeline-layout.ts';

test('the timeline spaces events in proportion to their times', () => {
  expect(gapsBetween([0, 30_000, 150_000])).toEqual([
    { kind: 'open', px: 0 },
    { kind: 'open', px: 7 },
    { kind: 'open', px: 28 },
  ]);
});

test('the timeline cuts only pauses of over four minutes', () => {
  expect(gapsBetween([0, 240_000, 480_001])).toEqual([
    { kind: 'open', px: 0 },
    { kind: 'open', px: 56 },
    { kind: 'cut', ms: 240_001 },
  ]);
});

test('a reader can mark two versions at a time, and unmark either', () => {
  expect(mark([], 'a')).toEqual(['a']);
  expect(mark(['a'], 'b')).toEqual(['a', 'b']);
  expect(mark(['a', 'b'], 'c')).toEqual(['b', 'c']);
  expect(mark(['a', 'b'], 'a')).toEqual(['b']);
});

test('a comparison puts the older version on the left', () => {
  expect(inTimeOrder(['c', 'a'], ['a', 'b', 'c'])).toEqual(['a', 'c']);
});
