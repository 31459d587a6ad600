import { expect, test } from 'vitest';
import { shrink, withoutChunks } from './shrink.ts';
import { atOnce } from './steps.ts';

/** A list fails if it holds certain numbers, and it fails at the last of them. */
const failsWith =
  (...needed: number[]) =>
  (items: number[]) =>
    needed.every((item) => items.includes(item))
      ? { schedule: items, events: Math.max(0, ...needed.map((item) => items.indexOf(item) + 1)) }
      : undefined;
type Attempt = ReturnType<typeof failsWith>;
function shrunk(items: number[], attempt: Attempt, spent = (): boolean => false): number[] {
  const ways = {
    smaller: ({ schedule }: { schedule: number[] }) => withoutChunks(schedule),
    shorter: () => [],
    attempt,
  };
  return atOnce(shrink(attempt(items)!, ways, spent)).schedule;
}
const hundred = Array.from({ length: 100 }, (_, index) => index);

test('a hundred items shrink to the three that matter', () => {
  expect(shrunk(hundred, failsWith(3, 50, 97))).toEqual([3, 50, 97]);
});

test('a list shrinks to nothing if every list fails', () => {
  expect(shrunk(hundred, failsWith())).toEqual([]);
});

test('shrinking leaves a minimal schedule as it is', () => {
  expect(shrunk([1, 2], failsWith(1, 2))).toEqual([1, 2]);
});

test('shrinking rejects a smaller schedule that takes more events to fail', () => {
  const slower = (items: number[]) => ({ schedule: items, events: 10 - items.length });
  expect(shrunk([1, 2, 3], slower)).toEqual([1, 2, 3]);
});

test('a candidate that is no smaller is accepted only if it fails in fewer events', () => {
  const attempt = failsWith(7);
  const shorter = (items: number[]) => [items.toReversed(), [...items, 1]];
  // Nothing smaller is offered, so that only the order can change.
  const ways = { smaller: () => [], shorter: ({ schedule }: { schedule: number[] }) => shorter(schedule), attempt };
  expect(atOnce(shrink(attempt([5, 6, 7])!, ways, () => false))).toEqual({ schedule: [7, 6, 5], events: 1 });
});

test('shrinking stops at its budget, with a schedule that still fails', () => {
  let tries = 0;
  let asked = 0;
  const attempt = failsWith(3, 50, 97);
  const counting = (items: number[]) => (tries++, attempt(items));
  const result = shrunk(hundred, counting, () => asked++ >= 10);
  // The start itself is one more.
  expect(tries).toBe(11);
  expect(attempt(result)).toBeDefined();
  expect(result.length).toBeLessThan(100);
});

test('shrinking never retries a rejected candidate on the same schedule', () => {
  const played: string[] = [];
  const offers: Record<string, string[]> = { start: ['too small', 'small'], small: ['skipped', 'too small too'] };
  const ways = {
    smaller: ({ schedule }: { schedule: string }) => offers[schedule] ?? [],
    shorter: () => ['no shorter'],
    attempt(schedule: string) {
      played.push(schedule);
      return schedule === 'small' ? { schedule, events: 1 } : undefined;
    },
  };
  atOnce(shrink({ schedule: 'start', events: 2 }, ways, () => false));
  expect(played).toEqual(['too small', 'small', 'too small too', 'no shorter', 'skipped']);
});

test('shrinking removes halves first and single items last, starting from the end', () => {
  expect([...withoutChunks([1, 2, 3])]).toEqual([[1], [2, 3], [1, 2], [1, 3], [2, 3]]);
  expect([...withoutChunks([])]).toEqual([]);
});
