/** Summarises a learner's attempts of one kata: how many, how fast, and when to repeat it. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { analysesOf, attemptsOf, isGivenUp, isWhole } from '#content/standing/evidence.ts';
import { ratingOf, repetition, type Repetition, type RepetitionResult } from '#content/standing/repetition.ts';
import type { AnalysisEvidence, AttemptEvidence } from '#content/standing/standing.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { arrivedInTime } from '#contract/attempt/attempt.ts';

export interface KataSummary {
  /** Counts attempts that were timed or have a submission. Like every field, it ignores given-up attempts. */
  attempts: number;
  /** How many of them passed, whether or not the pass counts. For prose, how many were accepted. */
  passed: number;
  /** Whether one of them passed the whole kata, which opens the solutions. */
  solved: boolean;
  /** Whether it has passes, but each covers only a part. */
  inPart: boolean;
  /** The shortest time to a whole pass that counts. Null if there is none. */
  bestMs: number | null;
  /** The open timed attempt, if any. */
  running: AttemptItem | null;
  /** When the prose that awaits review was submitted. */
  waitingSince: Date | null;
  lastAt: Date | null;
  again: Repetition;
}

type AttemptOrAnalysis = AttemptEvidence | AnalysisEvidence;

export function summariseKata(
  kata: Kata,
  read: { attempts: readonly AttemptItem[]; work: readonly WorkItem[] },
  now: Date,
): KataSummary {
  const prose = kata.languages.length === 0;
  const own = read.attempts.filter((attempt) => attempt.kata === kata.slug && !isGivenUp(attempt));
  const work = read.work.filter(({ attempt }) => attempt === null || !isGivenUp(attempt));
  const evidence: AttemptOrAnalysis[] = (prose ? analysesOf(work, kata.slug) : attemptsOf(work, kata.slug)).toSorted(
    (a, b) => a.attempt.number - b.attempt.number,
  );
  const counting = evidence.filter((one) => one.counting.kind === 'counts' && isWhole(one));
  const waiting = evidence.find((one) => one.counting.kind === 'waits');
  const submitted = new Set(evidence.map(({ attempt }) => attempt.id));
  const lastAt = Math.max(...work.filter((item) => item.kata === kata.slug).map(({ at }) => at.getTime()));
  const passed = evidence.filter(hasPassed).length;
  const solved = work.some(
    (one) => one.kind === 'submission' && one.kata === kata.slug && one.outcome === 'passed' && one.part === null,
  );
  return {
    attempts: own.filter(({ id, mode }) => mode !== 'practice' || submitted.has(id)).length,
    passed,
    solved,
    inPart: !prose && passed > 0 && !solved,
    bestMs: counting.length > 0 ? Math.min(...counting.map(usedMsOf)) : null,
    running: own.find((attempt) => isOpen(attempt, now)) ?? null,
    waitingSince: waiting?.kind === 'analysis' ? waiting.writing.at : null,
    lastAt: Number.isFinite(lastAt) ? new Date(lastAt) : null,
    again: repetition(
      evidence.flatMap((one) => resultOf(one, kata)),
      now.getTime(),
    ),
  };
}

const isOpen = (attempt: AttemptItem, now: Date): boolean =>
  attempt.mode !== 'practice' && attempt.end === null && arrivedInTime(attempt.deadlineAt, now);

const usedMsOf = (one: AttemptOrAnalysis): number => (one.kind === 'attempt' ? one.submission.usedMs : one.usedMs);

const hasPassed = (one: AttemptOrAnalysis): boolean =>
  one.kind === 'attempt' ? one.submission.outcome === 'passed' : one.writing.review.kind === 'accepted';

/** Pending jobs and internal errors say nothing about the learner. */
function isJudged(one: AttemptOrAnalysis): boolean {
  if (one.kind === 'analysis') return ['accepted', 'returned'].includes(one.writing.review.kind);
  return !['queued', 'running', 'internal-error'].includes(one.submission.outcome);
}

/** An attempt's input to the repetition schedule. Empty if it isn't judged yet, may still pass or was abandoned. */
function resultOf(one: AttemptOrAnalysis, kata: Kata): RepetitionResult[] {
  const { attempt } = one;
  const passed = hasPassed(one);
  if (!isJudged(one) || (!passed && (attempt.end === null || attempt.end === 'abandoned'))) return [];
  const item = one.kind === 'attempt' ? one.submission : one.writing;
  const deadlineAt = attempt.standardDeadlineAt ?? attempt.deadlineAt;
  const limitMs = deadlineAt ? deadlineAt.getTime() - attempt.startedAt.getTime() : kata.limitMinutes * 60_000;
  const overtime = one.counting.kind === 'does-not-count' && one.counting.why === 'overtime';
  const at = passed ? item.at : (attempt.endedAt ?? item.at);
  const rating = ratingOf({ passed, usedMs: usedMsOf(one), limitMs, overtime, mode: attempt.mode });
  // The limit is meant for the whole kata, so a part's time says nothing about ease.
  return [{ at: at.getTime(), rating: rating === 'easy' && !isWhole(one) ? 'good' : rating }];
}
