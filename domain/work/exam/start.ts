/** Writes an exam's attempt, in place of any attempt that was open at its kata. */
import { isDeepStrictEqual } from 'node:util';
import { examModeOf, type Assignment } from '#content/course/course.ts';
import { closesAt } from '#contract/attempt/attempt.ts';
import { storedMode } from '#domain/attempt/mode.ts';
import { deadlineOf, inTime } from '#domain/attempt/state.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';
import type { OwnMembership } from '../access/own-courses.ts';
import { endAttempt, submitRest } from '../attempt/end.ts';
import { createAttempt, findExtraMinutes, lockNewest } from '../attempt/open.ts';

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

/** Call it under `takeExamTurn`. A second click on a trial finds the first one's attempt. */
export async function openExam(
  transaction: Prisma.TransactionClient,
  { actor, memberships, cohort, at }: Starting,
  { assignment, sitting, deadlineMs, closesMs }: Admission,
): Promise<{ kind: 'started' | 'already-open'; attempt: Attempt }> {
  const kata = assignment.definition;
  const minutes = assignment.examMinutes!;
  const rules = {
    examCohortId: cohort,
    assignment: assignment.id,
    mode: storedMode(examModeOf(assignment)),
    limitSeconds: minutes * 60,
    hintsOff: !assignment.examHints,
  };
  const newest = await lockNewest(transaction, actor.id, kata.slug);
  if (newest?.endedAt === null) {
    // After a change to the exam, a new trial begins.
    const isSameTrial =
      sitting === null && inTime(newest, at) && isDeepStrictEqual({ ...newest }, { ...newest, ...rules });
    if (isSameTrial) return { kind: 'already-open', attempt: newest };
    await makeWay(transaction, newest, at);
  }
  const usualExtra = await findExtraMinutes(transaction, memberships, kata.limitMinutes);
  const usualDeadlineAt = deadlineOf(at, kata.limitMinutes * 60, [usualExtra?.minutes ?? 0])!;
  const inCohort = memberships.filter(({ id }) => id === cohort);
  const row = {
    ...rules,
    accountId: actor.id,
    kata: kata.slug,
    number: (newest?.number ?? 0) + 1,
    startedAt: at,
    deadlineAt: new Date(deadlineMs),
    standardDeadlineAt: new Date(Math.min(deadlineMs, usualDeadlineAt.getTime())),
    leewayMs: Math.min(closesMs - deadlineMs, deadlineMs - at.getTime()),
    sitting,
    sessionId: sitting === null ? null : actor.sessionId,
  };
  const extra = await findExtraMinutes(transaction, inCohort, minutes);
  return { kind: 'started', attempt: await createAttempt(transaction, row, extra) };
}

/**
 * Nothing counts in a timed attempt that was given up, so one ends as if its time had run out: its last draft is
 * submitted, with any argument that a pass needs. Practice keeps its pass however it ends.
 */
export async function makeWay(transaction: Prisma.TransactionClient, open: Attempt, at: Date): Promise<Attempt> {
  const { id, deadlineAt } = open;
  if (deadlineAt === null) return endAttempt(transaction, id, 'abandoned', at);
  const end = inTime(open, at) ? 'handed_in' : 'expired';
  const endedAt = end === 'expired' ? deadlineAt : at;
  await submitRest(transaction, open, { by: 'deadline', at: endedAt, upTo: closesAt(deadlineAt)! });
  return endAttempt(transaction, id, end, endedAt);
}
