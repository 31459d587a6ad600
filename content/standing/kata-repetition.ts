/** When to repeat each kata, from the learner's attempts of it. Pure. */
import { counted } from '#contract/text/counted.ts';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { analysesOf, attemptsOf, isGivenUp, isWhole } from './evidence.ts';
import { isSolved } from './family-marks.ts';
import { wayInto } from './next-best-step.ts';
import { ratingOf, repetition, type Repetition, type RepetitionResult } from './repetition.ts';
import type { AnalysisEvidence, AttemptEvidence, NextBestStep } from './standing.ts';
import type { WorkItem } from './work.ts';

type AttemptOrAnalysis = AttemptEvidence | AnalysisEvidence;

export interface Repeat<K extends Kata = Kata> {
  kata: K;
  /** ms since 1970. */
  dueAt: number;
}

/** The solved ones among `katas`, in the order in which they are due. */
export const listRepeats = <K extends Kata>(work: readonly WorkItem[], katas: readonly K[], now: Date): Repeat<K>[] =>
  katas
    .filter(({ slug }) => isSolved(work, slug))
    .flatMap((kata) => {
      const again = repetitionOf(work, kata, now);
      return again.kind === 'scheduled' ? { kata, dueAt: again.dueAt } : [];
    })
    .toSorted((one, other) => one.dueAt - other.dueAt);

/** Leads to the solved kata that is due first. Null if none of `katas` is solved. */
export function repetitionStep(work: readonly WorkItem[], katas: readonly Kata[], now: Date): NextBestStep | null {
  const [first] = listRepeats(work, katas, now);
  if (!first) return null;
  const { kata, dueAt } = first;
  const text = `To make it stick, repeat it ${dueWords(dueAt, now.getTime())}.`;
  return { kind: 'begin', kata: kata.slug, title: kata.title, text, ...wayInto(kata, 'from-memory') };
}

/** "in 6 days", or "today" once it is due. Counts 24-hour days, because the server doesn't know the reader's zone. */
const dueWords = (dueAt: number, now: number): string =>
  dueAt > now ? `in ${counted(Math.ceil((dueAt - now) / dayMs), 'day')}` : 'today';

export function repetitionOf(work: readonly WorkItem[], kata: Kata, now: Date): Repetition {
  const evidence: AttemptOrAnalysis[] =
    kata.languages.length === 0 ? analysesOf(work, kata.slug) : attemptsOf(work, kata.slug);
  const results = evidence.filter(({ attempt }) => !isGivenUp(attempt)).flatMap((one) => resultOf(one, kata));
  return repetition(results, now.getTime());
}

const usedMsOf = (one: AttemptOrAnalysis): number => (one.kind === 'attempt' ? one.submission.usedMs : one.usedMs);

const hasPassed = (one: AttemptOrAnalysis): boolean =>
  one.kind === 'attempt' ? one.submission.outcome === 'passed' : one.writing.review.kind === 'accepted';

/** Pending jobs and internal errors say nothing about the learner. */
function isJudged(one: AttemptOrAnalysis): boolean {
  if (one.kind === 'analysis') return ['accepted', 'returned', 'missed'].includes(one.writing.review.kind);
  return !['queued', 'running', 'internal-error'].includes(one.submission.outcome);
}

/** An attempt's input to the repetition schedule. Empty if it isn't judged yet, may still pass or was abandoned. */
function resultOf(one: AttemptOrAnalysis, kata: Kata): RepetitionResult[] {
  const { attempt } = one;
  const passed = hasPassed(one);
  if (!isJudged(one) || (!passed && (attempt.end === null || attempt.end === 'abandoned'))) return [];
  const item = one.kind === 'attempt' ? one.submission : one.writing;
  const deadlineAt = attempt.standardDeadlineAt ?? attempt.deadlineAt;
  const limitMs = deadlineAt ? deadlineAt.getTime() - attempt.startedAt.getTime() : kata.limitMinutes * minuteMs;
  const overtime = one.counting.kind === 'does-not-count' && one.counting.why === 'overtime';
  const at = passed ? item.at : (attempt.endedAt ?? item.at);
  const rating = ratingOf({ passed, usedMs: usedMsOf(one), limitMs, overtime, mode: attempt.mode });
  // The limit is meant for the whole kata, so a part's time says nothing about ease.
  return [{ at: at.getTime(), rating: rating === 'easy' && !isWhole(one) ? 'good' : rating }];
}
