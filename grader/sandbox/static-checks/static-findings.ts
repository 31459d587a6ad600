/** Merges the findings of a kata's static checks into the ending that the sandbox reached. */
import type { StaticFinding, StaticRule } from '../../../contract/static-checks.ts';
import type { RuleResult, Violation } from '../../../contract/verdict.ts';
import type { Ending } from '../endings.ts';
import type { Broken } from '../outcome.ts';
import type { StaticOutcome } from './static-checker.ts';

/** Adds the static findings to a pass or a failure. Any other ending stays as it is. */
export function withStaticFindings(
  ending: Ending,
  statics: Exclude<StaticOutcome, Broken> | undefined,
  seed: number,
): Ending {
  if (!statics || (ending.kind !== 'passed' && ending.kind !== 'failed')) return ending;
  if (statics.kind === 'exhausted') return statics;
  const found = statics.findings.map((finding) => staticViolation(finding, seed));
  if (found.length === 0) return ending;
  if (ending.kind === 'failed') return { ...ending, violations: [...ending.violations, ...found] };
  const { bonus: _, bonusViolations, sample: __, ...tally } = ending;
  return { ...tally, kind: 'failed', violations: [...found, ...bonusViolations] };
}

/** Adds the static rules to the ending's list of rules, if it has one. `findings` is null if the checks did not run. */
export function withStaticRules(
  ending: Ending,
  staticRules: readonly StaticRule[],
  findings: readonly StaticFinding[] | null,
): Ending {
  if (!('rules' in ending) || !ending.rules) return ending;
  const outcomeOf = (id: string): RuleResult['outcome'] => {
    if (findings === null) return 'not-reached';
    return findings.some(({ invariant }) => invariant === id) ? 'broken' : 'held';
  };
  const added = staticRules.map(({ id, title }) => ({ id, title, bonus: false, outcome: outcomeOf(id) }));
  return { ...ending, rules: [...ending.rules, ...added] };
}

/** A static finding has no execution, so its counterexample is a trace with a single event. */
const staticViolation = ({ invariant, message, state }: StaticFinding, seed: number): Violation => ({
  invariant,
  bonus: false,
  message,
  counterexample: {
    seed,
    schedule: [],
    violatedAt: 0,
    causes: [0],
    shrunkFrom: 1,
    trace: { nodes: 1, events: [{ at: 0, node: 0, kind: 'local', state }] },
  },
});
