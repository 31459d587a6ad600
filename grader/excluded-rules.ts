/**
 * Makes some of a folder kata's rules hold in every execution, for a regrade. The search, the stages and the shares then
 * come out as if the kata had never had them.
 */
import type { Description } from '#contract/folder/description.ts';

/** An excluded budget has no limit that a program could reach. It stays, because it may be a goal and so a stage. */
export const withoutBudgets = (description: Description, excluded: readonly string[]): Description => ({
  ...description,
  rules: Object.fromEntries(
    Object.entries(description.rules).map(([id, rule]) => [
      id,
      rule.budget && excluded.includes(id) ? { ...rule, budget: { ...rule.budget, max: 1e12 } } : rule,
    ]),
  ),
});

/** `suite` is an admitted suite's code. Its lines keep their numbers, and the new code runs in the suite's own isolate. */
export const withoutChecks = (suite: string, excluded: readonly string[]): string =>
  `(function(require,module){"use strict";${suite}(require,module);
const suite = module.exports.default;
const holding = (rules = {}) => Object.fromEntries(
  Object.entries(rules).map(([id, rule]) => [id, ${JSON.stringify(excluded)}.includes(id) ? () => undefined : rule]));
module.exports = { default: { ...suite, always: holding(suite.always), eventually: holding(suite.eventually) } };
})`;
