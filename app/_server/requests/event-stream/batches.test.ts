import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { PieceOfNews } from '#contract/job/queue.ts';
import { gatherMs, inBatches } from './batches.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const saved = (id: string, revision: number): PieceOfNews => ({
  kind: 'attempt',
  id,
  draft: { revision, tab: 'tab', savedAt: 0 },
});

it('saves that come together share one batch, which names each attempt’s last draft', async () => {
  const batches: PieceOfNews[][] = [];
  const add = inBatches(async (batch) => batches.push(batch));
  for (const piece of [saved('a', 1), saved('b', 1), saved('a', 2)]) add(piece);
  await vi.advanceTimersByTimeAsync(10 * gatherMs);
  expect(batches).toEqual([[saved('a', 2), saved('b', 1)]]);
});

it('news waits for a slow batch, and is still sent if that batch fails', async () => {
  const slow = Promise.withResolvers<void>();
  const send = vi.fn<Parameters<typeof inBatches>[0]>(() => slow.promise);
  const add = inBatches(send);
  for (const id of ['a', 'b', 'c']) {
    add(saved(id, 1));
    await vi.advanceTimersByTimeAsync(gatherMs);
  }
  slow.reject(new Error('The connection was lost.'));
  await vi.advanceTimersByTimeAsync(gatherMs);
  expect(send.mock.calls).toEqual([[[saved('a', 1)]], [[saved('b', 1), saved('c', 1)]]]);
});
