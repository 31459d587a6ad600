/** Writes an exam's attempt, in place of any attempt that was open at its kata. */
import { closesAt } from '#contract/attempt/attempt.ts';
import { storedMode } from '#domain/attempt/mode.ts';
import { deadlineOf, inTime } from '#domain/attempt/state.ts';
import { submitRest } from '#domain/attempt/submit-rest.ts';
import { tell } from '#domain/queue.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import { findExtraMinutes } from '#server/cohorts/extra-time/queries.ts';
import { createAttempt } from '../attempt/open.ts';
import type { Starting, Terms } from './terms.ts';

type Transaction = Prisma.TransactionClient;

/** Call it under `takeExamTurn` and `lockNewest`. */
export async function openExam(
  transaction: Transaction,
  { actor, memberships, cohort, kata, at }: Starting,
  { exam, sitting, deadlineMs, closesMs }: Terms,
  newest: Attempt | null,
): Promise<Attempt> {
  if (newest?.endedAt === null) await makeWay(transaction, newest, at);
  const usualExtra = await findExtraMinutes(transaction, memberships, kata.limitMinutes);
  const usualDeadlineAt = deadlineOf(at, kata.limitMinutes * 60, [usualExtra?.minutes ?? 0])!;
  const inCohort = memberships.filter(({ id }) => id === cohort);
  const row = {
    accountId: actor.id,
    kata: kata.slug,
    mode: storedMode(exam.mode),
    number: (newest?.number ?? 0) + 1,
    startedAt: at,
    limitSeconds: exam.minutes * 60,
    deadlineAt: new Date(deadlineMs),
    standardDeadlineAt: new Date(Math.min(deadlineMs, usualDeadlineAt.getTime())),
    leewayMs: Math.min(closesMs - deadlineMs, deadlineMs - at.getTime()),
    examCohortId: cohort,
    sitting,
    sessionId: sitting === null ? null : actor.sessionId,
    hintsOff: !exam.hints,
  };
  return createAttempt(transaction, row, await findExtraMinutes(transaction, inCohort, exam.minutes));
}

/**
 * Nothing counts in a timed attempt that was given up, so one ends as if its time had run out: its last draft is
 * submitted, with any argument that a pass needs. Practice keeps its pass however it ends.
 */
export async function makeWay(transaction: Transaction, open: Attempt, at: Date): Promise<void> {
  const { id, deadlineAt } = open;
  if (deadlineAt === null) {
    await transaction.attempt.update({ where: { id }, data: { endedAt: at, end: 'abandoned' } });
  } else {
    const end = inTime(open, at) ? 'handed_in' : 'expired';
    const endedAt = end === 'expired' ? deadlineAt : at;
    await submitRest(transaction, open, { by: 'deadline', at: endedAt, upTo: closesAt(deadlineAt)! });
    await transaction.attempt.update({ where: { id }, data: { endedAt, end } });
  }
  await tell(transaction, { kind: 'attempt', id });
}

/** Whether a second click has found the trial that the first began. After a change to the exam, a new one begins. */
export const isSameTrial = (attempt: Attempt, { cohort, at }: Starting, { exam, sitting }: Terms): boolean =>
  sitting === null &&
  attempt.examCohortId === cohort &&
  attempt.endedAt === null &&
  inTime(attempt, at) &&
  attempt.mode === storedMode(exam.mode) &&
  attempt.limitSeconds === exam.minutes * 60 &&
  attempt.hintsOff === !exam.hints;
