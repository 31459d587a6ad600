/** Groups a verdict's rules for reading. Rules that need attention come first. */
import type { RuleNotes } from '#contract/job/progress.ts';
import { type RuleResult, rulesOf, type Verdict, violationsOf } from '#contract/verdict/verdict.ts';

type Outcome = RuleResult['outcome'];

export interface RuleGroup {
  heading: string;
  outcome: Outcome;
  /** The rules that the reader may see. */
  rules: readonly RuleResult[];
  /** Includes the withheld rules. */
  count: number;
}

const withheldOf = (notes: RuleNotes | undefined, outcome: Outcome): number => notes?.counts[outcome] ?? 0;

/** The ids of the rules that have a counterexample. */
export const rulesShown = (verdict: Verdict): Set<string> =>
  new Set(violationsOf(verdict).map(({ invariant }) => invariant));

/** How many required rules ended like this; undefined if the verdict does not list its rules. */
export function countRules(verdict: Verdict, notes: RuleNotes | undefined, outcome: Outcome): number | undefined {
  const named = rulesOf(verdict)?.filter((rule) => !rule.bonus && rule.outcome === outcome);
  return named && named.length + withheldOf(notes, outcome);
}

/**
 * The required rules, without empty groups. Bonuses are listed separately, so that the counts add up to the verdict's
 * number of rules.
 */
export function ruleGroups(verdict: Verdict, notes: RuleNotes | undefined): RuleGroup[] {
  const required = rulesOf(verdict)?.filter(({ bonus }) => !bonus) ?? [];
  const group = (outcome: Outcome, heading: string): RuleGroup => {
    const rules = required.filter((rule) => rule.outcome === outcome);
    return { heading, outcome, rules, count: rules.length + withheldOf(notes, outcome) };
  };
  const groups = [
    group('broken', 'Broken'),
    group('not-reached', verdict.kind === 'passed' ? 'Not checked' : 'Not checked yet'),
    group('held', verdict.kind === 'passed' ? 'Passed' : 'Not broken so far'),
  ];
  return groups.filter(({ count }) => count > 0);
}

/** A bonus that an older verdict knows only by its id has no title. */
export type Bonus = Pick<RuleResult, 'id' | 'outcome'> & { title?: string };

export function bonusesOf(verdict: Verdict): readonly Bonus[] {
  const rules = rulesOf(verdict);
  if (rules) return rules.filter(({ bonus }) => bonus);
  if (verdict.kind !== 'passed') return [];
  return [
    ...verdict.bonus.map((id): Bonus => ({ id, outcome: 'held' })),
    ...verdict.bonusViolations.map(({ invariant }): Bonus => ({ id: invariant, outcome: 'broken' })),
  ];
}
