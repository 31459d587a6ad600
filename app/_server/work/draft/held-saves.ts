/**
 * Holds the saves that the database failed, and writes the timely ones once it is back. Their editors retry too, but a
 * retry may arrive after the deadline.
 */
import { draftSaveSchema } from '#contract/attempt/draft.ts';
import { inTime } from '#domain/attempt/state.ts';
import { draftBytes, encodeDraft } from '#domain/attempt/stored-draft.ts';
import { selectOwnAttempt } from '#domain/work/attempt/own-attempts.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { actorOf } from '#server/requests/session/actor.ts';
import type { Session } from '#server/requests/session/session-token.ts';
import { saveDraft } from './save.ts';

export interface ArrivedSave {
  session: Session;
  attempt: string;
  given: unknown;
  savedAt: Date;
}

type Held = ArrivedSave & { bytes: number };

/** Beyond these limits, only the browser keeps a save. */
const heldBytesMax = { all: 64 * 2 ** 20, account: 2 * 2 ** 20 };
/** A smaller save counts as this much, which also limits their number. */
const saveBytesMin = 8192;
const retryMs = 2000;

let held: Held[] = [];
let timer: NodeJS.Timeout | undefined;

const totalBytes = (saves: Held[]): number => saves.reduce((sum, { bytes }) => sum + bytes, 0);

/** Only the database knows the deadline, so this holds late saves and practice too. */
export function holdSave(save: ArrivedSave): void {
  const given = draftSaveSchema.safeParse(save.given).data;
  if (given === undefined) return;
  const bytes = Math.max(saveBytesMin, draftBytes(encodeDraft(given, save.savedAt)));
  const own = held.filter(({ session }) => session.accountId === save.session.accountId);
  if (totalBytes(own) + bytes > heldBytesMax.account || totalBytes(held) + bytes > heldBytesMax.all) return;
  held.push({ ...save, given, bytes });
  timer ??= setTimeout(writeAll, retryMs).unref();
}

/** Call it when a timely save has been stored, which makes those that arrived before it needless. */
export function releaseSaves(attempt: string, upTo: Date): void {
  held = held.filter((save) => save.attempt !== attempt || save.savedAt > upTo);
}

/** Newest first, so that an attempt needs only one write. */
async function writeAll(): Promise<void> {
  try {
    if (held.length > 0) await database().$executeRaw`select`;
    for (const save of held.toSorted((a, b) => b.savedAt.getTime() - a.savedAt.getTime()))
      // One that fails again stays held, and keeps no other waiting.
      if (held.includes(save)) await write(save).catch(() => {});
  } catch {
    // The database is still away, as each failed request has logged.
  }
  timer = held.length === 0 ? undefined : setTimeout(writeAll, retryMs).unref();
}

async function write(save: Held): Promise<void> {
  const { session, attempt, given, savedAt } = save;
  const row = await selectOwnAttempt(asViewer({ id: session.accountId }), attempt);
  const actor = row?.deadlineAt && inTime(row, savedAt) ? await actorOf(session, 'seated') : null;
  if (actor && (await saveDraft(actor, { attempt }, given, savedAt)).kind === 'saved') releaseSaves(attempt, savedAt);
  held = held.filter((other) => other !== save);
}
