/** What an attempt can do for a learner's points. It only reads their grade, and computes none. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import { stagesOf } from '#contract/verdict/shown-outcome.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import type { OpenPoints } from '#ui/attempt/mode-words.ts';
import { phaseOf, type PageAttempt } from '#ui/attempt/page-attempt.ts';

const needsClock = ({ clock }: Stake): boolean => clock !== 'needless';

/** Whether the learner's ordinary work can still raise the points. */
export const canRise = ({ points, outOf, adjustedPoints, exam }: Stake): boolean =>
  points < outOf && adjustedPoints === null && !exam;

export function openPointsOf(stakes: readonly Stake[]): OpenPoints {
  const open = stakes.filter(needsClock);
  if (open.length === 0) return stakes.some(({ exam }) => exam) ? 'exam' : 'none';
  if (open.every(({ missing }) => missing[0] === 'from-memory')) return 'from-memory';
  return open.some(({ shares }) => shares !== null) ? 'shares' : 'whole';
}

/** An attempt from memory may be judged on only a part of its kata. */
const isInPart = (kata: Pick<Kata, 'fromMemory'>, mode: Mode): boolean =>
  mode === 'from-memory' && Boolean(kata.fromMemory);

/** Whether a clock that starts in time ends after the due minute. */
export function runsPastDue(stake: Stake, startMs: number, endMs: number): boolean {
  if (stake.due === null || stake.lateness !== 'not-late' || !needsClock(stake)) return false;
  const lateMs = stake.due.atMs + minuteMs;
  return startMs < lateMs && endMs > lateMs;
}

/** What the attempt is about. */
export interface Subject {
  kata: Pick<Kata, 'fromMemory'>;
  /** The ids of the cohorts in which its incident earns no points. */
  withoutPoints?: readonly string[];
}

/** Why this attempt earns nothing, or less than a learner would expect. Null if there is no such reason. */
export function cautionFor(
  stake: Stake,
  attempt: Pick<PageAttempt, 'mode' | 'state' | 'startedAt' | 'deadlineAt'>,
  { kata, withoutPoints }: Subject,
): string | null {
  const { mode, startedAt, deadlineAt } = attempt;
  if (stake.exam) return 'This attempt isn’t the exam.';
  if (stake.adjustedPoints !== null) return 'An instructor set your points, so further work doesn’t change them.';
  if (!canRise(stake)) return null;
  if (deadlineAt === null) return 'Practice earns no points.';
  if (withoutPoints?.includes(stake.cohortId)) return 'This incident earns no points.';
  if (phaseOf(attempt) !== 'open') return 'Work after the time limit earns no points.';
  if (runsPastDue(stake, startedAt, deadlineAt)) return 'The clock runs past the due time.';
  const lacksShares = stake.shares !== null && stake.shares.held < stake.shares.stages;
  return lacksShares && isInPart(kata, mode) ? 'From memory, stages earn no shares.' : null;
}

/** Whether a verdict may have raised the points, so that the page must ask for them again. */
export function mayRaise(stakes: readonly Stake[], mode: Mode | undefined, verdict: Verdict): boolean {
  if (mode === 'practice') return false;
  const held = stagesOf(verdict).filter(({ outcome }) => outcome === 'held').length;
  return stakes
    .filter((stake) => needsClock(stake) || (stake.exam?.state === 'running' && !stake.exam.isResit))
    .some(
      ({ shares, exam }) =>
        verdict.kind === 'passed' || ((exam?.byStages ?? shares !== null) && held > (shares?.held ?? 0)),
    );
}
