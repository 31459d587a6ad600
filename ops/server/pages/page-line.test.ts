import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createPageLine, firstInARowMax, holdMsMax, lookEveryMs, placesMax } from './page-line.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

function fullLine(busyShare = 1) {
  const joinLine = createPageLine(() => () => busyShare);
  const holders = Array.from({ length: placesMax }, () => joinLine(() => {}, false));
  const begun: string[] = [];
  return { holders, begun, join: (name: string, goesFirst = false) => joinLine(() => begun.push(name), goesFirst) };
}

test('an exam’s requests pass the others, and each kind keeps its order', () => {
  const { holders, begun, join } = fullLine();
  join('home');
  join('editor', true);
  join('standing');
  join('room', true);
  expect(begun).toEqual([]);
  holders[0]!();
  expect(begun).toEqual(['editor']);
  for (const finish of holders) finish();
  expect(begun).toEqual(['editor', 'room', 'home', 'standing']);
});

test('an exam’s requests cannot keep the others waiting for ever', () => {
  const { holders, begun, join } = fullLine();
  for (let count = 0; count < 20; count += 1) join('editor', true);
  join('sign-in');
  for (const finish of holders) finish();
  expect(begun.indexOf('sign-in')).toBe(firstInARowMax);
});

test('a page process skips a request whose browser has left', () => {
  const { holders, begun, join } = fullLine();
  join('left')();
  join('stayed');
  holders[0]!();
  expect(begun).toEqual(['stayed']);
});

test.each([
  ['wait for a lock', 0, lookEveryMs],
  ['compute for long', 1, holdMsMax],
])('requests that %s give up their places', (_, busyShare, ms) => {
  const { begun, join } = fullLine(busyShare);
  for (let count = 0; count <= placesMax; count += 1) join('page');
  vi.advanceTimersByTime(ms - 1);
  expect(begun).toHaveLength(0);
  vi.advanceTimersByTime(1);
  expect(begun).toHaveLength(placesMax);
  vi.advanceTimersByTime(ms);
  expect(begun).toHaveLength(placesMax + 1);
});
