import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { awaitTurn } from './await-turn.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('a page turns at the hour, and tries again until the next page stops it', () => {
  const turn = vi.fn();
  const stop = awaitTurn(60_000, turn);
  vi.advanceTimersByTime(59_999);
  expect(turn).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(turn).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(15_000);
  stop();
  vi.advanceTimersByTime(60_000);
  expect(turn).toHaveBeenCalledTimes(2);
});

it('a page asks the server as soon as its machine wakes', () => {
  const turn = vi.fn();
  const stop = awaitTurn(3_600_000, turn);
  vi.setSystemTime(Date.now() + 600_000);
  vi.advanceTimersByTime(1000);
  stop();
  expect(turn).toHaveBeenCalledTimes(1);
});
