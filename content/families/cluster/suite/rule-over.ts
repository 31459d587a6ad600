import type { Finding } from '#grader/check/finding.ts';
import type { Rule } from '#grader/kit/scenario/rule.ts';

type ItemRule<Observed, Item> = Omit<Rule<Observed>, 'check' | 'reached'> & {
  /** Whether this item puts the rule to the test. Default: every item does. */
  reached?(item: Item): boolean;
  check(item: Item, observed: Observed): Finding | null;
};

/** Makes rules that look at one item of an execution at a time, such as each event, and report the first breach. */
export const ruleOver =
  <Observed, Item>(itemsOf: (observed: Observed) => readonly Item[]) =>
  ({ reached = () => true, check, ...words }: ItemRule<Observed, Item>): Rule<Observed> => ({
    ...words,
    reached: (observed) => itemsOf(observed).some(reached),
    check(observed) {
      for (const item of itemsOf(observed)) {
        const found = check(item, observed);
        if (found !== null) return found;
      }
      return null;
    },
  });
