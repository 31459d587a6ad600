/** Which rules a learner broke at a kata, and whether they still do: the one definition behind every page that counts it. */
import { violationsShown } from '../../contract/violations-shown.ts';
import type { Try } from './stuck.ts';

export interface RuleBroken {
  /** Its id. */
  rule: string;
  /** How many submissions broke it. */
  tries: number;
  /** The latest submission that tells keeps it. */
  mended: boolean;
}

/** In the order in which they were first broken. `tries`: of one learner and kata, oldest first. */
export function brokenRulesOf(tries: readonly Try[]): RuleBroken[] {
  const counts = new Map<string, number>();
  for (const { rules } of tries) for (const rule of rules) counts.set(rule, (counts.get(rule) ?? 0) + 1);
  return [...counts].map(([rule, count]) => {
    const latest = tries.findLast((one) => one.rules.includes(rule) || keepsOthers(one));
    return { rule, tries: count, mended: !latest?.rules.includes(rule) };
  });
}

/** Whether rules that it does not name hold. A crash tells nothing of them, nor does a verdict that has no room for more. */
const keepsOthers = ({ outcome, rules }: Try): boolean =>
  outcome === 'passed' || (outcome === 'failed' && rules.length < violationsShown);

/** The middle one, or the mean of the two in the middle; null of none. */
export function medianOf(figures: readonly number[]): number | null {
  if (figures.length === 0) return null;
  const inOrder = figures.toSorted((one, other) => one - other);
  const middle = (inOrder.length - 1) / 2;
  return (inOrder[Math.floor(middle)]! + inOrder[Math.ceil(middle)]!) / 2;
}
