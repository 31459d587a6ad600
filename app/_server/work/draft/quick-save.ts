/**
 * Tries the usual save, which refuses nothing: in any other case it writes nothing, and save.ts decides under a lock.
 *
 * Saves that arrive together share one statement, and so one commit and one flush of the disk. PostgreSQL groups commits
 * only while it waits for the disk, which a fast one hardly makes it do.
 */
import { setImmediate, setTimeout } from 'node:timers/promises';
import DataLoader from 'dataloader';
import { draftLimitBytes, draftSaveSchema } from '#contract/attempt/draft.ts';
import { encodeDraft, largestPart } from '#domain/attempt/stored-draft.ts';
import { attemptLock } from '#domain/work/attempt/open.ts';
import {
  noteQuickSave,
  planQuickSave,
  writingSaves,
  type QuickSave,
  type Written,
} from '#domain/work/draft/quick-save.ts';
import { database } from '#server/database.ts';
import { mayWaitInDatabase, waitingFor } from '#server/lock-waiters.ts';
import { asViewer } from '#server/readers.ts';
import { limits } from '#server/requests/limit/limits.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { saved, tellOfDraft, type Saved } from './save.ts';

/** Null if nothing was saved. `savedAt` is the time of the request's arrival. */
export async function quickSave(session: Session, id: string, given: unknown, savedAt: Date): Promise<Saved | null> {
  const { accountId } = session;
  const parsed = draftSaveSchema.safeParse(given).data;
  if (parsed === undefined) return null;
  const next = { ...encodeDraft(parsed, savedAt), revision: parsed.base + 1 };
  if (largestPart(next) > draftLimitBytes || (await limits.drafts.isUsedUp(accountId))) return null;
  const save = await planQuickSave(asViewer({ id: accountId }), session, id, next);
  if (save === null) return null;
  const written = await writeTogether(save);
  noteQuickSave(save, written);
  if (written === null) return null;
  tellOfDraft(id, next);
  // Only now, or a cookie whose session has ended could use up its owner's saves.
  await limits.drafts.take(accountId);
  return saved({ attempt: id, deadlineAt: written.deadlineAt }, next);
}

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

/** Gives null for each save that it did not write. */
async function writeSaves(saves: readonly QuickSave[], waits: boolean): Promise<(Written | null)[]> {
  const { rows } = await database().$send<Written & { place: number }>(writingSaves(saves, waits));
  const written = new Map(rows.map(({ place, ...row }) => [place, row]));
  return saves.map((_save, place) => written.get(place) ?? null);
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
async function writeTogether(save: QuickSave): Promise<Written | null> {
  const { written, hasWaited } = await batches.load(save);
  if (written !== null || hasWaited) return written;
  // It may only have met a lock, such as that of a run sent at the same moment.
  return writeAlone(save);
}
