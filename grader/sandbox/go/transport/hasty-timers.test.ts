import { expect, test } from 'vitest';
import { HastyTimers } from './hasty-timers.ts';

test.each([
  ['a duration without a unit', [150], [7]],
  ['one helper for a right timer and a wrong one', [2e8, 50, 50], [7]],
  ['a sleep until a deadline', [2e8, 900, 1e8], []],
  ['a timer that is meant to fire at once', [0, 1], []],
])('the remarks on %s name the right lines', (_, durations, lines) => {
  const timers = new HastyTimers();
  for (const nanos of durations) timers.note(7, nanos);
  expect(timers.remarks().map(({ line }) => line)).toEqual(lines);
});
