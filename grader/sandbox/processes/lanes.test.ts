import { expect, onTestFinished, test, vi } from 'vitest';
import { createLanes } from './lanes.ts';

/** An action that ends when the test says so. */
const held = () => Promise.withResolvers<void>();

test('a slow task holds up no other while a lane is free', async () => {
  const lanes = createLanes(2, () => ({}));
  const slow = held();
  const first = lanes.use(() => slow.promise);
  expect(await lanes.use(async () => 'done')).toBe('done');
  slow.resolve();
  await first;
});

test('a lane is opened when those before it are busy, and not sooner', async () => {
  const lanes = createLanes(3, () => ({}));
  for (let text = 0; text < 5; text += 1) await lanes.use(async () => undefined);
  expect(lanes.opened).toHaveLength(1);
  await Promise.all([1, 2].map(() => lanes.use(async () => undefined)));
  expect(lanes.opened).toHaveLength(2);
});

test.each([
  [999, 1],
  [1000, 2],
])('a second lane opens only after a task has waited 1,000 ms (%i ms: %i open)', async (ms, opened) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lanes = createLanes(3, () => ({}), 1000);
  const slow = held();
  const next = vi.fn(async () => undefined);
  const both = Promise.all([lanes.use(() => slow.promise), lanes.use(next)]);
  await vi.advanceTimersByTimeAsync(ms);
  expect(next).toHaveBeenCalledTimes(opened - 1);
  slow.resolve();
  await both;
  await vi.runAllTimersAsync();
  expect(lanes.opened).toHaveLength(opened);
});

test('tasks wait in arrival order if all lanes are busy', async () => {
  const lanes = createLanes(1, () => ({}));
  const seen: number[] = [];
  await Promise.all([1, 2, 3].map((text) => lanes.use(async () => void seen.push(text))));
  expect(seen).toEqual([1, 2, 3]);
  expect(lanes.opened).toHaveLength(1);
});

test('a lane takes the next task after one fails', async () => {
  const lanes = createLanes(1, () => ({}));
  await expect(lanes.use(() => Promise.reject(new Error('broken')))).rejects.toThrow('broken');
  expect(await lanes.use(async () => 'done')).toBe('done');
});
