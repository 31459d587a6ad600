import { performance } from 'node:perf_hooks';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { withIdleTimeout } from './idle-timeout.ts';

let active: number;
beforeEach(() => {
  active = 0;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  vi.spyOn(performance, 'eventLoopUtilization').mockImplementation(() => ({ active, idle: 0, utilization: 0 }));
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it.each([
  ['an idle site gives up after 3 s', 0, 3000],
  ['a busy site does not blame the database for its own 2.5 s of work', 2500, 5500],
])('%s', async (_, busyMs, givesUpMs) => {
  const gaveUp = vi.fn();
  withIdleTimeout(new Promise(() => {}), 3000, 'no answer').catch(gaveUp);
  active += busyMs;
  await vi.advanceTimersByTimeAsync(givesUpMs - 1);
  expect(gaveUp).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(gaveUp).toHaveBeenCalledWith(new Error('no answer'));
});

it('an answer in time is passed on and leaves no timer behind', async () => {
  expect(await withIdleTimeout(Promise.resolve('ok'), 3000, 'no answer')).toBe('ok');
  expect(vi.getTimerCount()).toBe(0);
});
