/** How to read a verdict as a lesson: which step is the current one, and what it still lacks. Pure. */
import { leadOf } from './lead.ts';
import { headwayOf, stagesOf } from './shown-outcome.ts';
import type { Trace } from './trace.ts';
import {
  type RuleResult,
  type Shortfall,
  type StageResult,
  type StepChecks,
  type Verdict,
  type Violation,
  violationsOf,
} from './verdict.ts';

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
  const open = openStageIndex(result);
  if (!result.steps || open === -1) return null;
  const { perStage, within } = result.steps;
  // If a static rule broke an earlier stage, that stage's schedules have passed, and so would its checks.
  const inStage = within?.stage === stages[open]!.id ? within.held : perStage[open]! - 1;
  return { passed: sum(perStage.slice(0, open)) + inStage, of: sum(perStage) };
}

/** The current step's stage: the first that did not hold, or one before it whose last step failed its own check. */
function openStageIndex(result: Stepped): number {
  const checked = result.steps?.within?.stage;
  return stagesOf(result).findIndex(({ id, outcome }) => outcome !== 'held' || id === checked);
}

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

export const stepsPassedText = ({ passed, of }: StepsPassed): string => `${passed} of ${of} steps passed`;

/** "3 of 9 steps passed". A result without steps, such as one under a clock, counts its stages. */
export function shownHeadwayOf(result: Stepped): string | null {
  const steps = stepsPassed(result);
  return steps ? stepsPassedText(steps) : headwayOf(result);
}

export const openStageOf = (result: Stepped): StageResult | undefined => stagesOf(result)[openStageIndex(result)];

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
 * The verdict as a lesson shows it: only what is wrong in the current step. The stored one also has the rules that break
 * for want of later steps, and may open with one of them.
 */
export function asLesson(verdict: Verdict): Verdict {
  if (verdict.kind !== 'failed' && verdict.kind !== 'crashed') return verdict;
  if (!verdict.steps || !failsAtStep(verdict)) return verdict;
  const shortfall = shortfallOf(verdict);
  const violations = violationsAtStep(verdict, shortfall);
  const stages = verdict.stages?.map((stage, index): StageResult =>
    index > openStageIndex(verdict) && stage.outcome === 'broken' ? { ...stage, outcome: 'not-reached' } : stage,
  );
  const narrowed = { ...verdict, stages, rules: rulesBrokenBy(violations, verdict.rules) };
  if (shortfall?.kind === 'crash') return { ...narrowed, ...shortfall, kind: 'crashed', unfinished: undefined };
  return violations.length > 0 ? { ...narrowed, kind: 'failed', violations, unfinished: undefined } : narrowed;
}

function violationsAtStep(verdict: Verdict, shortfall: Shortfall | undefined): Violation[] {
  // The stage's own violations may be for a later one of its steps to mend.
  if (shortfall) return shortfall.kind === 'crash' ? [] : [{ ...shortfall.violation, lead: true }];
  const { id } = openStageOf(verdict)!;
  return violationsOf(verdict).filter((violation) => violation.stage === id || violation === leadOf(verdict));
}

/** Any other rule that broke is still to come. */
function rulesBrokenBy(violations: readonly Violation[], rules: RuleResult[] | undefined): RuleResult[] | undefined {
  const broken = new Set(violations.flatMap(({ invariant, cause }) => [invariant, cause?.invariant]));
  return rules?.map((rule) => {
    if (broken.has(rule.id)) return { ...rule, outcome: 'broken' };
    return rule.outcome === 'broken' ? { ...rule, outcome: 'not-reached' } : rule;
  });
}
