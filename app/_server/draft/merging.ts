/**
 * Decides which revisions of a draft to keep. Editors save at every pause in typing; only the kept revisions form the
 * attempt's timeline.
 */
import { arrivedInTime } from '#contract/attempt/attempt.ts';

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

export interface Surroundings {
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
const minuteMs = 60_000;

/**
 * Whether `newer` replaces `older`, the revision just before it. It does if the learner simply kept typing, or if the
 * minute is full. A late or oversized revision never replaces one that the deadline would submit.
 */
export function replaces(newer: Saved, older: Saved, surroundings: Surroundings): boolean {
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
function isTypedOn(newer: Saved, older: Saved, { since, lastSubmissionAt }: Surroundings): boolean {
  const [from, to] = [older.savedAt, newer.savedAt];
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
