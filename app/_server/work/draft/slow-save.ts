/**
 * A slow save arrived in time, but gets its attempt's lock only after the deadline. Its editor may be too late to send
 * it again, so it must count even if the deadline's worker or another save got the lock first.
 */
import { closesAt } from '#contract/attempt/attempt.ts';
import { inTime } from '#domain/attempt/state.ts';
import type { NewDraft } from '#domain/attempt/stored-draft.ts';
import { now } from '#domain/clock.ts';
import { tell } from '#domain/queue.ts';
import { submitRest } from '#domain/work/attempt/end.ts';
import type { Attempt, Draft, Prisma } from '#prisma/generated/client.ts';
import { holdsSame } from './table.ts';

type Transaction = Prisma.TransactionClient;

/** Whether a worker has ended the attempt without this timely save. */
export const missedExpiry = (attempt: Attempt, savedAt: Date): boolean =>
  attempt.end === 'expired' && inTime(attempt, savedAt);

/** Submits what the worker would have submitted if the save had come first. Call it once the save is written. */
export async function submitIfMissed(transaction: Transaction, attempt: Attempt, savedAt: Date): Promise<void> {
  if (!missedExpiry(attempt, savedAt)) return;
  const at = attempt.deadlineAt!;
  await submitRest(transaction, attempt, { by: 'deadline', at, upTo: closesAt(at)! });
  await tell(transaction, { kind: 'attempt', id: attempt.id });
}

/**
 * Whether `next` is a slow save that continues the last timely revision. An editor that gets no answer sends its newer
 * text on the same base, so one editor's saves go by their arrival.
 */
export async function isLastInTime(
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
export async function fitIn(transaction: Transaction, attempt: Attempt, last: Draft, next: NewDraft): Promise<Draft> {
  const { attemptId, revision } = last;
  const isOvertaken = !inTime(attempt, last.savedAt);
  const highest = { ...(isOvertaken ? last : next), attemptId, revision: revision + 1 };
  await transaction.draft.createMany({ data: highest });
  if (isOvertaken) await transaction.draft.updateMany({ where: { attemptId, revision }, data: next });
  await submitIfMissed(transaction, attempt, next.savedAt);
  return highest;
}
