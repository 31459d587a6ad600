/** The rules' outcomes, for a terminal. `--json` lists them all. */
import { type RuleResult, rulesOf, type Verdict, type Violation } from '#contract/verdict/verdict.ts';

type Outcome = RuleResult['outcome'];

/** How many required rules ended like this; undefined if the verdict does not list its rules. */
export const countOf = (verdict: Verdict, outcome: Outcome): number | undefined =>
  rulesOf(verdict)?.filter((rule) => !rule.bonus && rule.outcome === outcome).length;

const bonusWords: Record<Outcome, string> = { held: 'held', broken: 'missed', 'not-reached': 'not reached' };

const bonusLine = ({ title, outcome }: Pick<RuleResult, 'title' | 'outcome'>): string =>
  `Bonus ${bonusWords[outcome]}: ${title}`;

/** A line for each bonus of a pass. */
export function bonusLines({ rules, bonus, bonusViolations }: Extract<Verdict, { kind: 'passed' }>): string[] {
  if (rules) return rules.filter((rule) => rule.bonus).map(bonusLine);
  return [
    ...bonus.map((title) => bonusLine({ title, outcome: 'held' })),
    ...bonusViolations.map(({ invariant: title }) => bonusLine({ title, outcome: 'broken' })),
  ];
}

/** Names the required rules that a pass did not reach, or else the broken ones that `printed` does not tell. */
export function ruleLines(verdict: Verdict, printed: readonly Violation[]): string[] {
  const told = new Set(printed.flatMap(({ invariant, cause }) => [invariant, cause?.invariant]));
  const passed = verdict.kind === 'passed';
  const ids = (rulesOf(verdict) ?? [])
    .filter(({ id, bonus, outcome }) => !bonus && !told.has(id) && outcome === (passed ? 'not-reached' : 'broken'))
    .map(({ id }) => id);
  return ids.length === 0 ? [] : [`${passed ? 'Not reached' : 'Also broken, for later'}: ${ids.join(', ')}`];
}
