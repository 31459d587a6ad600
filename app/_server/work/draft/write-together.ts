/**
 * Lets quick saves that arrive together share one statement, and so one commit and one flush of the disk. PostgreSQL
 * groups commits only while it waits for the disk, which a fast one hardly makes it do.
 */
import { setImmediate, setTimeout } from 'node:timers/promises';
import DataLoader from 'dataloader';
import { attemptLock } from '#domain/work/attempt/open.ts';
import { mayWaitInDatabase, waitingFor } from '#server/lock-waiters.ts';
import { writeSaves, type QuickSave, type Written } from './quick-statement.ts';

/** The least time between two batches, and so the most that a save waits. On a quiet site it does not wait. */
const spacingMs = 10;
/** Keeps a statement near 20 MiB even if every draft has the largest size. */
const batchSizeMax = 32;

let sentAt = -Infinity;

async function sendWhenDue(send: () => void): Promise<void> {
  const leftMs = Math.min(spacingMs, sentAt + spacingMs - performance.now());
  if (leftMs > 0) await setTimeout(leftMs);
  // Requests that have already arrived get to join.
  await setImmediate();
  sentAt = performance.now();
  send();
}

async function writeAlone(save: QuickSave): Promise<Written | null> {
  const lock = attemptLock(save.session.accountId, save.attemptId);
  const [written] = await waitingFor(lock, () => writeSaves([save], true));
  return written ?? null;
}

async function writeBatch(saves: readonly QuickSave[]): Promise<{ written: Written | null; hasWaited: boolean }[]> {
  if (saves.length === 1 && mayWaitInDatabase()) return [{ written: await writeAlone(saves[0]!), hasWaited: true }];
  return (await writeSaves(saves, false)).map((written) => ({ written, hasWaited: false }));
}

const batches = new DataLoader(writeBatch, {
  cache: false,
  maxBatchSize: batchSizeMax,
  batchScheduleFn: (send) => void sendWhenDue(send),
});

/** Resolves after the commit, or to null if the save is not the usual case. */
export async function writeTogether(save: QuickSave): Promise<Written | null> {
  const { written, hasWaited } = await batches.load(save);
  if (written !== null || hasWaited) return written;
  // It may only have met a lock, such as that of a run sent at the same moment.
  return writeAlone(save);
}
