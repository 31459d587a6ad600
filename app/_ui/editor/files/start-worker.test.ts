import { expect, test } from 'vitest';
import { startWorker } from './start-worker.ts';

/** A fake worker that sends a message or fails on command. */
class FakeWorker extends EventTarget {
  ended = false;
  terminate() {
    this.ended = true;
  }
}

/** Calls `startWorker` with workers that have the given outcomes, in order. */
async function startAmong(...ends: ('message' | 'error')[]) {
  const made: FakeWorker[] = [];
  let pauses = 0;
  const worker = await startWorker(
    () => {
      const fake = new FakeWorker();
      const end = ends[made.push(fake) - 1]!;
      queueMicrotask(() => fake.dispatchEvent(new Event(end)));
      return fake as unknown as Worker;
    },
    async () => void (pauses += 1),
  );
  return { worker: worker as unknown as FakeWorker, made, pauses };
}

test('the editor uses the first worker that sends a message', async () => {
  const { worker, made, pauses } = await startAmong('message');
  expect([made, pauses]).toEqual([[worker], 0]);
  expect(worker.ended).toBe(false);
});

test('the editor ends a worker whose script fails to load, and starts another after a pause', async () => {
  const { worker, made, pauses } = await startAmong('error', 'error', 'message');
  expect(pauses).toBe(2);
  expect(made.map(({ ended }) => ended)).toEqual([true, true, false]);
  expect(worker).toBe(made[2]);
});
