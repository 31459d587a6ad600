/** What a session learns about each rule: whether a schedule broke it, and whether any put it to the test. */
import type { RuleResult } from '#contract/verdict/verdict.ts';
import type { Outcome } from './scenario/scenario.ts';

export type ListedRule = Omit<RuleResult, 'outcome'>;

export interface RuleSheet {
  /** Records an explored schedule. The executions that shrink a counterexample don't count. */
  note(outcome: Outcome): void;
  results(): RuleResult[];
}

/** Starts with every rule not reached. Results keep the order of `rules`. */
export function ruleSheet(rules: readonly ListedRule[]): RuleSheet {
  // Only these rules are asked. The first schedules reach nearly all rules, so later schedules cost nothing.
  const unreached = new Set(rules.map(({ id }) => id));
  const broken = new Set<string>();
  const outcomeOf = (id: string): RuleResult['outcome'] => {
    if (broken.has(id)) return 'broken';
    return unreached.has(id) ? 'not-reached' : 'held';
  };
  return {
    note(outcome) {
      // An execution that crashed may have broken a rule, but it cannot show that one holds.
      for (const id of outcome.kind === 'crashed' ? outcome.crash.broken : outcome.findings.keys()) {
        broken.add(id);
        unreached.delete(id);
      }
      if (outcome.kind === 'played' && unreached.size > 0)
        for (const id of outcome.reached(unreached)) unreached.delete(id);
    },
    results: () => rules.map((rule) => ({ ...rule, outcome: outcomeOf(rule.id) })),
  };
}
