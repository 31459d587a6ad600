/** The rules' outcomes, for a terminal. Rules that held are only counted, and `--json` lists them. */
import { type RuleResult, rulesOf, type Verdict, violationsOf } from '#contract/verdict/verdict.ts';

type Outcome = RuleResult['outcome'];

/** How many required rules ended like this; undefined if the verdict does not list its rules. */
export const countOf = (verdict: Verdict, outcome: Outcome): number | undefined =>
  rulesOf(verdict)?.filter((rule) => !rule.bonus && rule.outcome === outcome).length;

const bonusWords: Record<Outcome, string> = { held: 'held', broken: 'missed', 'not-reached': 'not reached' };

const bonusLine = ({ title, outcome }: Pick<RuleResult, 'title' | 'outcome'>): string =>
  `  Bonus ${bonusWords[outcome]}: ${title}`;

/** A line for each bonus of a pass. */
export function bonusLines({ rules, bonus, bonusViolations }: Extract<Verdict, { kind: 'passed' }>): string[] {
  if (rules) return rules.filter((rule) => rule.bonus).map(bonusLine);
  return [
    ...bonus.map((title) => bonusLine({ title, outcome: 'held' })),
    ...bonusViolations.map(({ invariant: title }) => bonusLine({ title, outcome: 'broken' })),
  ];
}

/**
 * The counts, then the rules that did not hold and that no counterexample has named. Empty if a pass has said it all.
 */
export function ruleLines(verdict: Verdict): string[] {
  const rules = rulesOf(verdict);
  const unreached = countOf(verdict, 'not-reached');
  if (!rules || (verdict.kind === 'passed' && unreached === 0)) return [];
  const shown = new Set(violationsOf(verdict).map(({ invariant }) => invariant));
  const unnamed = rules.filter(({ id, bonus }) => !bonus && !shown.has(id));
  const named = (outcome: Outcome, words: string): string[] => {
    const ids = unnamed.filter((rule) => rule.outcome === outcome).map(({ id }) => id);
    return ids.length === 0 ? [] : [`  ${words}: ${ids.join(', ')}`];
  };
  return [
    '',
    `Rules: ${countOf(verdict, 'broken')} broken, ${unreached} not reached, ${countOf(verdict, 'held')} held in the schedules played.`,
    ...named('broken', shown.size > 0 ? 'Also broken' : 'Broken'),
    ...named('not-reached', 'Not reached'),
    ...(verdict.kind === 'passed' ? [] : rules.filter(({ bonus }) => bonus).map(bonusLine)),
  ];
}
