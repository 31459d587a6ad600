import { expect, test } from 'vitest';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { withinBounds } from './within-bounds.ts';

/** Node 0 is charged at event 10, and node 1 then tries again for ever. */
const events = Array.from({ length: 5_000 }, (_, index): TraceEvent => ({
  at: index,
  node: index === 10 ? 0 : 1,
  kind: 'local',
  state: { moved: index === 10 },
}));
const all = events.map((_, index) => index);

test('a long execution keeps its end, its cited events and its earlier state', () => {
  const { kept, missed } = withinBounds(events, all, [5, 4_500]);
  expect(kept.slice(0, 9)).toEqual([0, 5, 10, 3_500, 3_501, 3_502, 3_503, 3_504, 3_505]);
  expect(kept.at(-1)).toBe(4_500);
  expect([...kept, ...missed].sort((a, b) => a - b)).toEqual(all.slice(0, 4_501));
});

test('a gap of three events is shown, not omitted', () => {
  expect(withinBounds(events, all, [3, 4_500]).kept.slice(0, 5)).toEqual([0, 1, 2, 3, 10]);
});

test('a short execution is kept whole', () => {
  expect(withinBounds(events, all.slice(0, 900), [3])).toEqual({ kept: all.slice(0, 900), missed: [] });
});

test('an execution may omit 200,000 events in a row', () => {
  const many = Array.from({ length: 201_002 }, (_, index) => index);
  const { missed } = withinBounds(
    many.map(() => events[0]!),
    many,
    [many.length - 1],
  );
  expect(missed).toHaveLength(200_000);
});
