/** Asks editors to save less often while many learners write at once. Their browsers keep every change meanwhile. */
import { arrivedInTime } from '#contract/attempt/attempt.ts';
import { slowestPaceMs } from '#contract/attempt/draft.ts';
import { minuteMs } from '#contract/time-units.ts';

/** What one site process aims for. These take about a tenth of a core, the database included. */
const savesPerSecond = 40;
/** Learners hardly pause more often than this, so asking for it would gain nothing. */
const quickestPaceMs = 3000;
/** An account counts as writing for this long after a save. */
const writingMs = 30_000;
const lastMinuteMs = minuteMs;

/**
 * How long an editor should leave before its next automatic save; undefined if it need not wait. No wait reaches into
 * an attempt's last minute.
 */
export function paceMs(writers: number, deadlineAt: Date | null, at: Date): number | undefined {
  const wanted = Math.min(Math.floor(writers / savesPerSecond) * 1000, slowestPaceMs);
  if (wanted < quickestPaceMs) return undefined;
  if (deadlineAt === null || !arrivedInTime(deadlineAt, at)) return wanted;
  const left = deadlineAt.getTime() - lastMinuteMs - at.getTime();
  return left > 0 ? Math.min(wanted, left) : undefined;
}

/** Returns a function that notes a save, and says how many accounts are writing. */
export function countWriters(): (accountId: string, atMs: number) => number {
  /** In the order of their last saves. */
  const savedAt = new Map<string, number>();
  return (accountId, atMs) => {
    savedAt.delete(accountId);
    for (const [id, lastMs] of savedAt) {
      if (Math.abs(atMs - lastMs) < writingMs) break;
      savedAt.delete(id);
    }
    return savedAt.set(accountId, atMs).size;
  };
}
