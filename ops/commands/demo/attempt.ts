/**
 * The rows of a coding attempt: the attempt, the drafts that grow into its submissions, the hints and the granted
 * minutes.
 */
import { findKata } from '#content/catalogue.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { storedMode } from '#domain/attempt/mode.ts';
import { deadlineOf } from '#domain/attempt/state.ts';
import type { Program } from '#domain/work/demo/write-term.ts';
import { idAt } from './id-at.ts';
import type { Learner } from './learner.ts';

export interface Try {
  program: Program;
  /** Since the start. */
  afterMs: number;
}

export interface AttemptPlan {
  kata: string;
  mode: Mode;
  startedAt: Date;
  tries: readonly Try[];
  /** Null while it is open. `expired` ends it at its deadline, which submits the last draft. */
  end: { as: 'handed_in' | 'abandoned'; afterMs: number } | { as: 'expired'; program: Program } | null;
  /** A draft that was not submitted. */
  typing?: Try;
  granted?: { minutes: number; afterMs: number };
  /** The last try arrived in one paste. */
  pasted?: boolean;
  /** Submitted with the code. */
  prose?: string;
  /** Set for a sitting of one of the cohort's exams. That lasts as long as a timed attempt, without hints. */
  sitting?: { assignment: string; number: number };
}

/** Adds the rows, and returns the attempt. */
export function addCodeAttempt(learner: Learner, plan: AttemptPlan): { id: string; endedAt: Date | null } {
  const { kata, mode, startedAt, end, granted, sitting } = plan;
  const { rows, random } = learner;
  const after = (ms: number): Date => new Date(startedAt.getTime() + Math.round(ms));
  const id = idAt(random, startedAt);
  const limitSeconds = mode === 'practice' ? null : findKata(kata)!.limitMinutes * 60;
  const deadlineAt = deadlineOf(startedAt, limitSeconds, granted ? [granted.minutes] : []);
  const endedAt = end === null ? null : end.as === 'expired' ? deadlineAt : after(end.afterMs);
  rows.attempts.push({
    id,
    accountId: learner.id,
    kata,
    mode: storedMode(mode),
    number: learner.nextNumber(kata),
    startedAt,
    limitSeconds,
    deadlineAt,
    endedAt,
    end: end?.as ?? null,
    contentHash: learner.contentHashes[kata]!,
    ...(sitting && {
      examCohortId: learner.cohortId,
      assignment: sitting.assignment,
      sitting: sitting.number,
      sessionId: idAt(random, startedAt),
      hintsOff: true,
      standardDeadlineAt: deadlineAt,
    }),
  });
  if (granted)
    rows.grants.push({
      id: idAt(random, after(granted.afterMs)),
      attemptId: id,
      minutes: granted.minutes,
      grantedById: learner.instructorId,
      grantedAt: after(granted.afterMs),
    });

  addDrafts(learner, id, plan, deadlineAt);
  const last = plan.tries.at(-1);
  for (const one of plan.tries)
    rows.submissions.push({
      id: idAt(random, after(one.afterMs)),
      accountId: learner.id,
      attemptId: id,
      program: one.program,
      by: 'learner',
      pastedPercent: plan.pasted && one === last ? 97 : random.below(15),
      createdAt: after(one.afterMs),
    });
  if (end?.as === 'expired')
    rows.submissions.push({
      id: idAt(random, deadlineAt!),
      accountId: learner.id,
      attemptId: id,
      program: end.program,
      by: 'deadline',
      pastedPercent: random.below(15),
      createdAt: deadlineAt!,
    });
  if (!sitting) addHints(learner, id, plan);
  return { id, endedAt };
}

/** The first program grows over three revisions. Each later one is saved when it is submitted. */
function addDrafts({ rows, random }: Learner, attemptId: string, plan: AttemptPlan, deadlineAt: Date | null): void {
  const { startedAt, tries, end, typing } = plan;
  const tab = idAt(random, startedAt);
  const saved: { program: Program; share: number; afterMs: number }[] = [];
  const first = tries[0] ?? typing;
  if (first)
    for (const share of [0.3, 0.7])
      saved.push({ program: first.program, share, afterMs: first.afterMs * (share + random.fraction() / 10) });
  for (const { program, afterMs } of tries) saved.push({ program, share: 1, afterMs: afterMs - 4000 });
  if (typing) saved.push({ ...typing, share: tries.length > 0 ? 1 : 0.8 });
  if (end?.as === 'expired')
    saved.push({ program: end.program, share: 1, afterMs: deadlineAt!.getTime() - startedAt.getTime() - minuteMs / 2 });
  for (const [index, { program, share, afterMs }] of saved.entries())
    rows.drafts.push({
      attemptId,
      revision: index + 1,
      tab,
      program,
      bytes: bytesOf(program.source, share),
      prose: index === saved.length - 1 ? (plan.prose ?? null) : null,
      unsavedMs: Math.round(afterMs - (saved[index - 1]?.afterMs ?? 0)),
      savedAt: new Date(startedAt.getTime() + Math.round(afterMs)),
    });
}

/** Rounds to whole lines. */
function bytesOf(source: string, share: number): number {
  const end = share === 1 ? source.length : source.lastIndexOf('\n', source.length * share) + 1;
  return Buffer.byteLength(source.slice(0, end));
}

/** A failing learner opens hints one after another, except in a from-memory attempt. */
function addHints({ rows, random }: Learner, attemptId: string, { mode, tries, startedAt }: AttemptPlan): void {
  if (mode === 'from-memory') return;
  for (const [index, { afterMs }] of tries.slice(0, -1).entries()) {
    if (index >= 4 || random.chance(0.5)) return;
    const openedAt = new Date(startedAt.getTime() + Math.round(afterMs) + minuteMs);
    rows.hintUses.push({ attemptId, hint: index + 1, openedAt });
  }
}
