import { expect, test } from 'vitest';
import { Census } from './census.ts';

test('a census names the line with the most events and its usual delay, and ignores timers that never fire', () => {
  let line = 0;
  const census = new Census({ Error, locate: () => ({ line, column: 1 }) });
  const callback = () => 'fired';
  expect(census.busiest()).toEqual({});
  line = 3;
  for (let times = 0; times < 9; times++) census.timer(150, callback);
  line = 7;
  for (const ms of [500, 2, 2.001]) expect(census.timer(ms, callback)()).toBe('fired');
  expect(census.busiest()).toEqual({ timerMs: 2, line: 7, column: 1 });
  line = 9;
  for (let times = 0; times < 4; times++) census.call('get');
  expect(census.busiest()).toEqual({ call: 'get', line: 9, column: 1 });
});

test('a census of a long execution finds few lines, and still names a call that starts late', () => {
  let located = 0;
  const census = new Census({ Error, locate: () => void (located += 1) });
  for (let times = 0; times < 100_000; times++) census.call(times < 40_000 ? 'early' : 'late');
  expect(census.busiest().call).toBe('late');
  expect(located).toBeLessThan(6_000);
});
