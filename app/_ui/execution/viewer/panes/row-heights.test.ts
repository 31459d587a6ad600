import { expect, it } from 'vitest';
import { RowHeights } from './row-heights.ts';

it('the event list estimates a row’s height until it has measured it', () => {
  const heights = new RowHeights(1000, 40);
  expect([heights.topOf(10), heights.topOf(1000), heights.rowAt(405)]).toEqual([400, 40_000, 10]);
  expect(heights.set(0, 100)).toBe(true);
  expect(heights.set(0, 100)).toBe(false);
  expect([heights.topOf(10), heights.rowAt(405)]).toEqual([460, 8]);
});

it('a position beyond either end of the list gives its first or last row', () => {
  const heights = new RowHeights(3, 40);
  expect([heights.rowAt(-5), heights.rowAt(999), heights.topOf(99)]).toEqual([0, 2, 120]);
  expect([new RowHeights(0, 40).rowAt(0), new RowHeights(0, 40).topOf(0)]).toEqual([0, 0]);
});
