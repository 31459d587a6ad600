/** How to read a verdict as a lesson: which step is the current one, and what it still lacks. Pure. */
import { headwayOf, stagesOf } from './shown-outcome.ts';
import type { Trace } from './trace.ts';
import { type Shortfall, type StageResult, type StepChecks, type Verdict, violationsOf } from './verdict.ts';

interface Stepped {
  kind: string | null;
  unfinished?: true | null | undefined;
  stages?: readonly StageResult[] | null | undefined;
  steps?: StepChecks | null | undefined;
}

export interface StepsPassed {
  /** Counted from the first step, without a gap. It is also the current step's index. */
  passed: number;
  of: number;
}

/** Null if the result has no steps, or lacks none of them. */
export function stepsPassed(result: Stepped): StepsPassed | null {
  const stages = stagesOf(result);
  const open = stages.findIndex(({ outcome }) => outcome !== 'held');
  if (!result.steps || open === -1) return null;
  const { perStage, within } = result.steps;
  // If a static rule broke an earlier stage, that stage's schedules have passed, and so would its checks.
  const inStage = within?.stage === stages[open]!.id ? within.held : perStage[open]! - 1;
  return { passed: sum(perStage.slice(0, open)) + inStage, of: sum(perStage) };
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

export const stepsPassedText = ({ passed, of }: StepsPassed): string => `${passed} of ${of} steps passed`;

/** "3 of 9 steps passed". A result without steps, such as one under a clock, counts its stages. */
export function shownHeadwayOf(result: Stepped): string | null {
  const steps = stepsPassed(result);
  return steps ? stepsPassedText(steps) : headwayOf(result);
}

const openStageOf = (result: Stepped): StageResult | undefined =>
  stagesOf(result).find(({ outcome }) => outcome !== 'held');

/** Undefined unless the current step has a check of its own, which failed. */
export function shortfallOf(result: Stepped): Shortfall | undefined {
  const within = result.steps?.within;
  return within?.stage === openStageOf(result)?.id ? within?.shortfall : undefined;
}

/** The execution that shows the last step that passed. The judge chose it before a static rule could break a stage. */
export const passedStepSample = (result: Stepped): Trace | undefined =>
  result.steps?.within?.stage === openStageOf(result)?.id ? result.steps?.sample : undefined;

/** Whether the mistake that a lesson opens with is the current step's. Otherwise that step is not started. */
export const failsAtStep = (result: Stepped): boolean =>
  shortfallOf(result) !== undefined || openStageOf(result)?.outcome === 'broken';

/**
 * The verdict as a lesson shows it, with the current step's shortfall first. The stored one may open with a rule that
 * the learner has yet to meet.
 */
export function asLesson(verdict: Verdict): Verdict {
  const shortfall = shortfallOf(verdict);
  if (!shortfall || (verdict.kind !== 'failed' && verdict.kind !== 'crashed')) return verdict;
  if (shortfall.kind === 'crash') return { ...verdict, ...shortfall, kind: 'crashed', unfinished: undefined };
  const { violation } = shortfall;
  const others = violationsOf(verdict)
    .filter(({ invariant }) => invariant !== violation.invariant)
    .map((other) => ({ ...other, lead: undefined }));
  return { ...verdict, kind: 'failed', violations: [{ ...violation, lead: true }, ...others], unfinished: undefined };
}
