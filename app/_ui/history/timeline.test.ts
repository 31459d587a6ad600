import { expect, test } from 'vitest';
import { gapsBetween } from './timeline.tsx';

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
