/** Writes an exam's attempt, in place of any attempt that was open at its kata. */
import { examModeOf, type Assignment } from '#content/course/course.ts';
import { closesAt } from '#contract/attempt/attempt.ts';
import { storedMode } from '#domain/attempt/mode.ts';
import { deadlineOf, inTime } from '#domain/attempt/state.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import type { OwnMembership } from '../access/own-courses.ts';
import { endAttempt, submitRest } from '../attempt/end.ts';
import { createAttempt, findExtraMinutes } from '../attempt/open.ts';

type Transaction = Prisma.TransactionClient;

export interface Starting {
  actor: { id: string; sessionId?: string };
  memberships: readonly OwnMembership[];
  /** The id of an open cohort. */
  cohort: string;
  at: Date;
}

export interface Admission {
  kind: 'admitted';
  assignment: Assignment;
  /** Null for a trial. */
  sitting: number | null;
  deadlineMs: number;
  /** The learner's own close. A trial has none, and so infinity. */
  closesMs: number;
}

/** Call it under `takeExamTurn` and `lockNewest`. */
export async function openExam(
  transaction: Transaction,
  { actor, memberships, cohort, at }: Starting,
  { assignment, sitting, deadlineMs, closesMs }: Admission,
  newest: Attempt | null,
): Promise<Attempt> {
  const kata = assignment.definition;
  const minutes = assignment.examMinutes!;
  if (newest?.endedAt === null) await makeWay(transaction, newest, at);
  const usualExtra = await findExtraMinutes(transaction, memberships, kata.limitMinutes);
  const usualDeadlineAt = deadlineOf(at, kata.limitMinutes * 60, [usualExtra?.minutes ?? 0])!;
  const inCohort = memberships.filter(({ id }) => id === cohort);
  const row = {
    accountId: actor.id,
    kata: kata.slug,
    mode: storedMode(examModeOf(assignment)),
    number: (newest?.number ?? 0) + 1,
    startedAt: at,
    limitSeconds: minutes * 60,
    deadlineAt: new Date(deadlineMs),
    standardDeadlineAt: new Date(Math.min(deadlineMs, usualDeadlineAt.getTime())),
    leewayMs: Math.min(closesMs - deadlineMs, deadlineMs - at.getTime()),
    examCohortId: cohort,
    assignment: assignment.id,
    sitting,
    sessionId: sitting === null ? null : actor.sessionId,
    hintsOff: !assignment.examHints,
  };
  return createAttempt(transaction, row, await findExtraMinutes(transaction, inCohort, minutes));
}

/**
 * Nothing counts in a timed attempt that was given up, so one ends as if its time had run out: its last draft is
 * submitted, with any argument that a pass needs. Practice keeps its pass however it ends.
 */
export async function makeWay(transaction: Transaction, open: Attempt, at: Date): Promise<void> {
  const { id, deadlineAt } = open;
  if (deadlineAt === null) return endAttempt(transaction, id, 'abandoned', at);
  const end = inTime(open, at) ? 'handed_in' : 'expired';
  const endedAt = end === 'expired' ? deadlineAt : at;
  await submitRest(transaction, open, { by: 'deadline', at: endedAt, upTo: closesAt(deadlineAt)! });
  await endAttempt(transaction, id, end, endedAt);
}

/** Whether a second click has found the trial that the first began. After a change to the exam, a new one begins. */
export const isSameTrial = (attempt: Attempt, { cohort, at }: Starting, { assignment, sitting }: Admission): boolean =>
  sitting === null &&
  attempt.examCohortId === cohort &&
  attempt.assignment === assignment.id &&
  attempt.endedAt === null &&
  inTime(attempt, at) &&
  attempt.mode === storedMode(examModeOf(assignment)) &&
  attempt.limitSeconds === assignment.examMinutes! * 60 &&
  attempt.hintsOff === !assignment.examHints;
