/** Derives an attempt's state from its row and the time alone. */
import { arrivedInTime, type End } from '#contract/attempt/attempt.ts';
import { hourMs } from '#contract/time-units.ts';
import type { AttemptEnd as StoredEnd } from '#prisma/generated/client.ts';
import { endOf } from './mode.ts';

export type AttemptState =
  | { kind: 'open' }
  /** The deadline and its grace have passed, and a worker is about to submit the last draft. */
  | { kind: 'expiring' }
  /** An expired attempt ends at its deadline, no matter when the worker got to it. */
  | { kind: 'ended'; end: End; endedAt: Date };

/** The columns that decide an attempt's state. */
export interface AttemptTimes {
  startedAt: Date;
  /** Null in practice. */
  deadlineAt: Date | null;
  endedAt: Date | null;
  end: StoredEnd | null;
}

/** An attempt that nobody has ended is open until its grace is over, and expiring from then on. */
export function attemptState(row: AttemptTimes, now: Date): AttemptState {
  if (row.endedAt !== null && row.end !== null) return { kind: 'ended', end: endOf(row.end), endedAt: row.endedAt };
  return inTime(row, now) ? { kind: 'open' } : { kind: 'expiring' };
}

/** Null if there is no limit. `minutesGranted` has one entry per grant. */
export function deadlineOf(
  startedAt: Date,
  limitSeconds: number | null,
  minutesGranted: readonly number[],
): Date | null {
  if (limitSeconds === null) return null;
  const seconds = limitSeconds + minutesGranted.reduce((sum, minutes) => sum + minutes * 60, 0);
  return new Date(startedAt.getTime() + seconds * 1000);
}

/** Whether work that arrived at `at` is within the limit: the deadline plus the grace, to the millisecond. */
export const inTime = ({ deadlineAt }: { deadlineAt: Date | null }, at: Date): boolean => arrivedInTime(deadlineAt, at);

/**
 * Practice stays open until the next attempt begins, so it counts as active only if the learner worked on it this
 * recently.
 */
const practiceMsMax = 2 * hourMs;

/**
 * Whether the learner is working on an attempt that has not ended. `workedAt` is the last save, or null before the
 * first.
 */
export function isAtWork(
  row: Pick<AttemptTimes, 'startedAt' | 'deadlineAt' | 'endedAt'>,
  workedAt: Date | null,
  now: Date,
): boolean {
  if (row.endedAt !== null || !inTime(row, now)) return false;
  return row.deadlineAt !== null || now.getTime() - (workedAt ?? row.startedAt).getTime() <= practiceMsMax;
}

/** Whether a kata's newest attempt still accepts work: it is open, or expired and in overtime. An exam has none. */
export const takesWork = (row: AttemptTimes & { examCohortId?: string | null }): boolean =>
  row.endedAt === null || (row.end === 'expired' && !row.examCohortId);
