/** A program's costs beside their budgets, and after a pass beside those of the kata's solutions. */
import { figure, figureRange, isOverBudget, measureWords } from '#content/words/cost.ts';
import type { BudgetUse, SolutionCosts } from '#contract/verdict/budget.ts';
import { AuthorText } from '../../text/with-code.tsx';

interface BudgetTableProps {
  budgets: readonly BudgetUse[] | undefined;
  solutionCosts?: SolutionCosts | undefined;
}

export function BudgetTable({ budgets = [], solutionCosts = {} }: BudgetTableProps) {
  if (budgets.length === 0) return null;
  const ranges = new Map(Object.entries(solutionCosts));
  return (
    <table className="ledger budget-table">
      <caption className="sr-only">Costs and their budgets</caption>
      <thead>
        <tr>
          <th scope="col">Budget</th>
          {['Used', 'Limit', ...(ranges.size > 0 ? ['Solutions'] : [])].map((name) => (
            <th key={name} scope="col" className="num">
              {name}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {budgets.map((budget) => {
          const { rule, title, used, max } = budget;
          const range = ranges.get(rule);
          return (
            <tr key={rule} data-over={isOverBudget(budget) || undefined}>
              <th scope="row">
                <AuthorText>{title}</AuthorText>{' '}
                <span className="block text-12 text-ink-3">{measureWords(budget)}</span>
              </th>
              <td className="num budget-amount">
                {figure(used)} {isOverBudget(budget) && <span className="block text-12 font-normal">too high</span>}
              </td>
              <td className="num">{figure(max)}</td>
              {ranges.size > 0 && <td className="num">{range && figureRange(range.least, range.most)}</td>}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
