/** Which revisions of a draft are kept. All of them would be one per pause in typing; those that are kept make the attempt's timeline. */
import { arrivedInTime } from '../../../contract/attempt.ts';

/** What of a revision decides; `bytes` of its source. */
export interface Saved {
  tab: string;
  language: string | null;
  bytes: number;
  savedAt: Date;
  /** It holds more that is new than anybody types in its time: a paste. */
  atOnce: boolean;
  unsavedMs: number;
}

export interface Surroundings {
  /** When the revision before the older one was saved, else when the attempt began. */
  since: Date;
  /** Of the attempt; null where there is none. */
  lastSubmissionAt: Date | null;
  deadlineAt: Date | null;
  /** When the oldest of the attempt's last `keptPerMinute` revisions was saved; null where there are fewer. */
  fullSince: Date | null;
}

/** A timeline has about one draft for as long a time. */
const mergeMs = 30_000;

/**
 * An attempt keeps at most so many revisions of any minute, whoever saves and however: this bounds its size on the disk. People keep two a
 * minute, and a few more where they paste, change the language or write in several tabs.
 */
export const keptPerMinute = 10;
const minuteMs = 60_000;

/**
 * Whether `newer` takes the place of `older`, the revision right before it: where it was typed on from there, or the minute is full. What was
 * in time stays where its successor is not, because the deadline hands it in.
 */
export function replaces(newer: Saved, older: Saved, surroundings: Surroundings): boolean {
  const { deadlineAt, fullSince } = surroundings;
  if (arrivedInTime(deadlineAt, older.savedAt) !== arrivedInTime(deadlineAt, newer.savedAt)) return false;
  const isFull = fullSince !== null && newer.savedAt.getTime() - fullSince.getTime() < minuteMs;
  return isFull || isTypedOn(newer, older, surroundings);
}

/**
 * Only what the same tab typed on within half a minute, counted from the revision that was kept before, or else steady typing would leave no
 * trace at all. And never over what would be missed: what was handed in, another language, what arrived at once, or a text most of which is
 * gone.
 */
function isTypedOn(newer: Saved, older: Saved, { since, lastSubmissionAt }: Surroundings): boolean {
  const [from, to] = [older.savedAt, newer.savedAt];
  if (newer.tab !== older.tab || newer.language !== older.language) return false;
  if (newer.atOnce || older.atOnce) return false;
  if (to.getTime() - from.getTime() >= mergeMs || from.getTime() - since.getTime() >= mergeMs) return false;
  if (lastSubmissionAt !== null && lastSubmissionAt >= from) return false;
  return newer.bytes * 2 >= older.bytes;
}

/** For how long both together had been unsaved. A paste stays one: time spent typing before or after it does not count for it. */
export const mergedUnsavedMs = (newer: Saved, older: Saved): number =>
  newer.atOnce || older.atOnce ? Math.min(newer.unsavedMs, older.unsavedMs) : newer.unsavedMs + older.unsavedMs;
