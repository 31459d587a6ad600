/** An attempt's draft under the lock on the attempt's row: whether it takes a save, and what a deadline makes of one. */
import { closesAt } from '#contract/attempt/attempt.ts';
import type { DraftAnswer } from '#contract/attempt/draft.ts';
import { endOf } from '#domain/attempt/mode.ts';
import { inTime, takesWork } from '#domain/attempt/state.ts';
import { holdsSame, type NewDraft, type StoredDraft } from '#domain/attempt/stored-draft.ts';
import { now } from '#domain/clock.ts';
import { tell } from '#domain/queue.ts';
import type { Attempt, Draft, Prisma } from '#prisma/generated/client.ts';
import { submitRest } from '../attempt/end.ts';
import { keepRevision } from './revisions.ts';

type Transaction = Prisma.TransactionClient;

/** A draft as read under its lock. Valid until the transaction ends. */
export interface LockedDraft {
  kind: 'locked';
  /** Null for a standalone draft. */
  attempt: string | null;
  /** Null if there is no clock. */
  deadlineAt: Date | null;
  /** The highest revision; null before the first. */
  last: StoredDraft | null;
  /** Stores the next revision. With `newestAlone` the account is over its quota, so the history must not grow. */
  write(next: NewDraft & { revision: number }, newestAlone: boolean): Promise<void>;
  /** For a save whose base is no longer `last`, but which a deadline must still count. */
  slow?: {
    isLastInTime(next: NewDraft, base: number): Promise<boolean>;
    /** Resolves to the highest revision. */
    fitIn(next: NewDraft): Promise<StoredDraft>;
  };
}

export type DraftEnded = Extract<DraftAnswer, { kind: 'ended' }>;

/** `attempt` is the row that `lockAttempt` or `lockNewest` returned. */
export async function readLockedDraft(
  transaction: Transaction,
  attempt: Attempt,
  savedAt: Date,
): Promise<LockedDraft | DraftEnded> {
  // An exam has no overtime, but keeps a late draft: it counts if an instructor reopens the attempt.
  const isExpiredExam = attempt.examCohortId !== null && attempt.end === 'expired';
  if (attempt.endedAt !== null && !isExpiredExam && !missedExpiry(attempt, savedAt)) {
    const { accountId, kata } = attempt;
    const newest = await transaction.attempt.findFirstOrThrow({
      where: { accountId, kata },
      orderBy: { number: 'desc' },
    });
    if (newest.id !== attempt.id || !takesWork(attempt)) return ended(attempt, newest);
  }
  const latest = await transaction.draft.findMany({
    where: { attemptId: attempt.id },
    orderBy: { revision: 'desc' },
    take: 2,
  });
  const [last] = latest;
  return {
    kind: 'locked',
    attempt: attempt.id,
    deadlineAt: attempt.deadlineAt,
    last: last ?? null,
    async write(next, newestAlone) {
      await keepRevision(transaction, attempt, latest, next, newestAlone);
      await submitIfMissed(transaction, attempt, savedAt);
    },
    slow: last && {
      isLastInTime: (next, base) => isLastInTime(transaction, attempt, next, base),
      fitIn: (next) => fitIn(transaction, attempt, last, next),
    },
  };
}

/** `newest` is the same learner's newest attempt of the same kata. */
const ended = (attempt: Attempt, newest: Attempt): DraftEnded => ({
  kind: 'ended',
  end: attempt.end && endOf(attempt.end),
  endedAt: attempt.endedAt?.getTime() ?? null,
  current: newest.id !== attempt.id && takesWork(newest) ? newest.id : null,
});

/** Whether a worker has ended the attempt without this timely save. */
export const missedExpiry = (attempt: Attempt, savedAt: Date): boolean =>
  attempt.end === 'expired' && inTime(attempt, savedAt);

/** Submits what the worker would have submitted if the save had come first. Call it once the save is written. */
async function submitIfMissed(transaction: Transaction, attempt: Attempt, savedAt: Date): Promise<void> {
  if (!missedExpiry(attempt, savedAt)) return;
  const at = attempt.deadlineAt!;
  await submitRest(transaction, attempt, { by: 'deadline', at, upTo: closesAt(at)! });
  await tell(transaction, { kind: 'attempt', id: attempt.id });
}

/**
 * A slow save arrived in time, but gets the lock only after the deadline. Its editor may be too late to send it again,
 * so it must count even if the deadline's worker or another save got the lock first.
 *
 * Whether `next` is a slow save that continues the last timely revision. An editor that gets no answer sends its newer
 * text on the same base, so one editor's saves go by their arrival.
 */
async function isLastInTime(
  transaction: Transaction,
  attempt: Attempt,
  next: NewDraft,
  base: number,
): Promise<boolean> {
  const { deadlineAt } = attempt;
  if (deadlineAt === null || now() < deadlineAt || !inTime(attempt, next.savedAt)) return false;
  const timely = await transaction.draft.findFirst({
    where: { attemptId: attempt.id, savedAt: { lte: closesAt(deadlineAt)! } },
    orderBy: { revision: 'desc' },
  });
  if (timely === null) return true;
  // Even with the same text: it may undo a save that is still waiting, and must then outrank it.
  if (timely.tab === next.tab && timely.savedAt < next.savedAt) return true;
  return timely.revision === base && !holdsSame(timely, next);
}

/**
 * Stores such a save without replacing any revision, and returns the highest one. If `last` is overtime it moves up,
 * because editors continue from the highest.
 */
async function fitIn(transaction: Transaction, attempt: Attempt, last: Draft, next: NewDraft): Promise<Draft> {
  const { attemptId, revision } = last;
  const isOvertaken = !inTime(attempt, last.savedAt);
  const highest = { ...(isOvertaken ? last : next), attemptId, revision: revision + 1 };
  await transaction.draft.createMany({ data: highest });
  if (isOvertaken) await transaction.draft.updateMany({ where: { attemptId, revision }, data: next });
  await submitIfMissed(transaction, attempt, next.savedAt);
  return highest;
}
