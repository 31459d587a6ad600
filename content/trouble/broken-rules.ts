/**
 * Finds the rules that a learner broke in a kata, and whether they still break them. Every page that counts broken
 * rules uses this definition.
 */
import { goalPrefix, notStartedId } from '#contract/verdict/stages.ts';
import { violationsShown } from '#contract/verdict/violations.ts';
import type { Try } from './stuck.ts';

export interface RuleBroken<T extends Try> {
  /** The rule's id. */
  rule: string;
  /** How many submissions broke it. */
  tries: number;
  /** The rule holds in the latest submission that is conclusive about it. */
  mended: boolean;
  /** The latest submission that broke it. */
  last: T;
  /** The headlines of the mistakes that verdicts named behind it, each once. */
  mistakes: readonly string[];
}

/** Reads a submission's `brokenRules` column, without the stand-in for a stage that is not started. */
export const rulesIn = (column: string): string[] => column.split(',').filter((id) => id !== '' && id !== notStartedId);

/** Returns rules in the order they were first broken. `tries` are one learner's tries of one kata, oldest first. */
export function brokenRulesOf<T extends Try>(tries: readonly T[]): RuleBroken<T>[] {
  const broken = new Map<string, RuleBroken<T>>();
  for (const last of tries)
    for (const rule of last.rules) {
      const { tries: before = 0, mistakes: known = [] } = broken.get(rule) ?? {};
      const named = rule === last.rules[0] ? last.mistake : undefined;
      const mistakes = named === undefined || known.includes(named) ? known : [...known, named];
      broken.set(rule, { rule, tries: before + 1, mended: false, last, mistakes });
    }
  for (const one of broken.values())
    one.mended = tries.findLast((each) => each === one.last || keeps(each, one)) !== one.last;
  return [...broken.values()];
}

/**
 * Whether a try that doesn't name the rule shows that it holds. A crash is inconclusive, and so is a verdict with no
 * room for more violations. If only some of the kata was judged, the verdict says nothing about the other rules.
 * A lesson names only its current step's rules, so it mends only those of an earlier step. A goal goes unjudged
 * while an earlier stage is broken, so only its own stage tells.
 */
function keeps({ outcome, rules, progress, stages, steps }: Try, { rule, last }: RuleBroken<Try>): boolean {
  const goal = stages?.find(({ id }) => id === goalPrefix + rule);
  if (goal) return goal.outcome === 'held';
  if (steps) return steps.passed > (last.steps?.passed ?? Infinity);
  if (progress?.heldRules?.includes(rule) === false) return false;
  if (outcome === 'passed' || progress?.unfinished) return true;
  return outcome === 'failed' && rules.length > 0 && rules.length < violationsShown;
}

/** The middle figure, or the mean of the middle two. Null for an empty list. */
export function medianOf(figures: readonly number[]): number | null {
  if (figures.length === 0) return null;
  const inOrder = Float64Array.from(figures).sort();
  const middle = (inOrder.length - 1) / 2;
  return (inOrder[Math.floor(middle)]! + inOrder[Math.ceil(middle)]!) / 2;
}
