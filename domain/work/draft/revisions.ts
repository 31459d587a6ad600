/**
 * Adds a revision to an attempt's history, beside the previous one or in its place. Editors save at every pause in
 * typing, and only the kept revisions form the attempt's timeline.
 */
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import { sourceLimitBytes } from '#contract/judge/request.ts';
import { decodeText } from '#contract/text/codec.ts';
import { minuteMs } from '#contract/time-units.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { mayHaveArrivedAtOnce } from '#domain/attempt/pasted-percent.ts';
import { draftBytes, type NewDraft } from '#domain/attempt/stored-draft.ts';
import { untouched } from '#domain/attempt/untouched.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { Prisma, type Attempt, type Draft } from '#prisma/generated/client.ts';
import { keepingReplaced } from '../attempt/spare-drafts.ts';

type Transaction = Prisma.TransactionClient;
type Times = Pick<MergeContext, 'lastSubmissionAt' | 'fullSince'>;

export type Revision = Omit<Draft, 'attemptId'>;
export type AttemptFacts = Pick<Attempt, 'kata' | 'contract' | 'mode' | 'startedAt' | 'deadlineAt'>;

/**
 * Writes `next`. The caller holds the attempt's row lock and passes the two highest revisions, newest first. With
 * `newestAlone`, `next` replaces the last revision unless a deadline lies between them.
 */
export async function keepRevision(
  transaction: Transaction,
  attempt: Attempt,
  [last, before]: readonly Draft[],
  next: NewDraft & { revision: number },
  newestAlone: boolean,
): Promise<void> {
  const row = { ...next, attemptId: attempt.id };
  const merged = last && (await mergeInto(transaction, attempt, last, before, next, newestAlone));
  // Without this, the database would send the whole text back.
  const select = { revision: true };
  if (last && merged) {
    await transaction.$executeRaw(keepingReplaced(Prisma.sql`select ${attempt.id}::uuid, ${last.revision}::int`));
    await transaction.draft.update({
      where: { attemptId_revision: { attemptId: attempt.id, revision: last.revision } },
      data: { ...row, ...merged },
      select,
    });
  } else await transaction.draft.create({ data: row, select });
}

/** The fields of `next` that change if it replaces `last`; null if both are kept. */
async function mergeInto(
  transaction: Transaction,
  attempt: Attempt,
  last: Draft,
  before: Draft | undefined,
  next: NewDraft,
  newestAlone: boolean,
): Promise<Pick<NewDraft, 'unsavedMs'> | null> {
  const [times] = await transaction.$queryRaw<Times[]>`
    select (select max("createdAt") from "Submission" where "attemptId" = ${attempt.id}::uuid) as "lastSubmissionAt",
      (select "savedAt" from "Draft" where "attemptId" = ${attempt.id}::uuid
        order by revision desc offset ${keptPerMinute - 1} limit 1) as "fullSince"`;
  const { replacesIf, unsavedMs } = await planMerge(transaction, attempt, last, before, next);
  return replacesIf({ ...times!, ...(newestAlone && { fullSince: next.savedAt }) }) ? { unsavedMs } : null;
}

/** Compares `next` with the two revisions before it. `unsavedMs` is what to store if it replaces `last`. */
export async function planMerge(
  transaction: Transaction,
  attempt: AttemptFacts,
  last: Revision,
  before: Revision | undefined,
  next: NewDraft,
): Promise<{ replacesIf(times: Times): boolean; unsavedMs: number }> {
  const older = decodeText(last.source);
  const newer = decodeText(next.source);
  const oldest = before ? decodeText(before.source) : await textAtStart(transaction, attempt, last.language);
  const saved = { ...next, ...measured(next), atOnce: mayHaveArrivedAtOnce(older, { ...next, text: newer }) };
  const atOnce = mayHaveArrivedAtOnce(oldest, { ...last, text: older });
  const replaced = { ...last, ...measured(last), atOnce, unsavedMs: last.unsavedMs ?? 0 };
  const around = { since: before?.savedAt ?? attempt.startedAt, deadlineAt: attempt.deadlineAt };
  return {
    replacesIf: (times) => replaces(saved, replaced, { ...around, ...times }),
    unsavedMs: mergedUnsavedMs(saved, replaced),
  };
}

const measured = (draft: Revision | NewDraft): Pick<Saved, 'bytes' | 'fits'> => ({
  bytes: draftBytes(draft),
  fits: draft.source.byteLength <= sourceLimitBytes,
});

/** The text that the first draft is compared with. */
async function textAtStart(transaction: Transaction, attempt: AttemptFacts, language: string | null): Promise<string> {
  const kata = await readKata(transaction, attempt);
  // Attempts outlive the catalogue, so a kata may be gone from it.
  if (kata === undefined) return '';
  const { texts } = await readMaterial(transaction, kata);
  const starters: Partial<Record<string, string>> = untouched(modeOf(attempt.mode), texts);
  return starters[language ?? ''] ?? '';
}

/** The facts about a revision that merging depends on. `bytes` is its size. */
export interface Saved {
  tab: string;
  language: string | null;
  bytes: number;
  /** Its source is within a submission's limit. */
  fits: boolean;
  savedAt: Date;
  /** It adds more text than anyone could type in that time: a paste. */
  atOnce: boolean;
  unsavedMs: number;
}

export interface MergeContext {
  /** When the revision before the older one was saved, or else when the attempt began. */
  since: Date;
  /** The attempt's last submission; null if there is none. */
  lastSubmissionAt: Date | null;
  deadlineAt: Date | null;
  /** When the oldest of the attempt's last `keptPerMinute` revisions was saved; null if there are fewer. */
  fullSince: Date | null;
}

/** A timeline has about one draft per this interval. */
const mergeMs = 30_000;

/**
 * The most revisions that an attempt keeps in any minute, however they are saved. This bounds its size on disk. Normal
 * typing leaves two a minute; pasting, changing language or using several tabs leaves a few more.
 */
export const keptPerMinute = 10;

/**
 * Whether `newer` replaces `older`, the revision just before it. It does if the learner simply kept typing, or if the
 * minute is full. A late or oversized revision never replaces one that the deadline would submit.
 */
export function replaces(newer: Saved, older: Saved, surroundings: MergeContext): boolean {
  const { deadlineAt, fullSince } = surroundings;
  if (arrivedInTime(deadlineAt, older.savedAt) !== arrivedInTime(deadlineAt, newer.savedAt)) return false;
  if (older.fits && !newer.fits) return false;
  const isFull = fullSince !== null && newer.savedAt.getTime() - fullSince.getTime() < minuteMs;
  return isFull || isTypedOn(newer, older, surroundings);
}

/**
 * True only if the same tab kept typing within half a minute. That time also counts from the previous kept revision, or
 * steady typing would leave no trace. False if merging would lose something: a submitted text, another language, a
 * paste, or a text that is now mostly deleted.
 */
function isTypedOn(newer: Saved, older: Saved, { since, lastSubmissionAt }: MergeContext): boolean {
  const from = older.savedAt;
  const to = newer.savedAt;
  if (newer.tab !== older.tab || newer.language !== older.language) return false;
  if (newer.atOnce || older.atOnce) return false;
  if (to.getTime() - from.getTime() >= mergeMs || from.getTime() - since.getTime() >= mergeMs) return false;
  if (lastSubmissionAt !== null && lastSubmissionAt >= from) return false;
  return newer.bytes * 2 >= older.bytes;
}

/**
 * The unsaved time of two merged revisions. Typing time before or after a paste does not count, so a paste still looks
 * like one.
 */
export const mergedUnsavedMs = (newer: Saved, older: Saved): number =>
  newer.atOnce || older.atOnce ? Math.min(newer.unsavedMs, older.unsavedMs) : newer.unsavedMs + older.unsavedMs;
