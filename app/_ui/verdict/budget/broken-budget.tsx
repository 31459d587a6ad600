/** What a broken budget shows in place of an execution: when the cost arose, and on which nodes. */
import type { ReactNode } from 'react';
import { eachWords, figure, measureWords, nodeCostLabel, rankedNodes } from '#content/words/cost.ts';
import { counted } from '#contract/text/counted.ts';
import type { BudgetReport } from '#contract/verdict/budget.ts';
import { Fold } from '../../controls/fold.tsx';
import { AuthorText, WithCode } from '../../text/with-code.tsx';
import { BudgetChart } from './budget-chart.tsx';

interface BrokenBudgetProps {
  budget: BudgetReport;
  /** The violation's. */
  message?: string | undefined;
  /** Goes between the message and the chart. */
  children?: ReactNode;
}

export function BrokenBudget({ budget, message, children }: BrokenBudgetProps) {
  const { costliest, others } = rankedNodes(budget);
  return (
    <>
      {message && (
        <p className="explain mt-1">
          <WithCode>{message}</WithCode>
        </p>
      )}
      {children}
      <div className="broken-budget">
        <figure>
          <figcaption className="text-13">
            <b className="font-medium">{measureWords(budget)}</b>{' '}
            <span className="block text-12 text-ink-3">
              Scene: <AuthorText>{budget.scene}</AuthorText>
            </span>
          </figcaption>
          <BudgetChart budget={budget} />
        </figure>
        <NodeTable budget={budget} nodes={costliest} caption="The costliest nodes" />
        {others.length > 0 && (
          <Fold title={counted(others.length, 'other node')} aside={eachWords(others)}>
            <NodeTable budget={budget} nodes={others} caption="The other nodes" />
          </Fold>
        )}
      </div>
    </>
  );
}

function NodeTable({
  budget,
  nodes,
  caption,
}: { budget: BudgetReport; caption: string } & Pick<BudgetReport, 'nodes'>) {
  const most = Math.max(1, ...budget.nodes.map(({ used }) => used));
  const hasGroups = budget.nodes.some(({ group }) => group !== undefined);
  return (
    <table className="ledger ledger-dense budget-nodes">
      <caption className="sr-only">{caption}</caption>
      <thead>
        <tr>
          <th scope="col">Node</th>
          {hasGroups && <th scope="col">Group</th>}
          <th scope="col" className="num">
            {nodeCostLabel(budget)}
          </th>
        </tr>
      </thead>
      <tbody>
        {nodes.map(({ id, group, used }) => {
          const isOver = budget.per === 'node' && used > budget.max;
          return (
            <tr key={id} data-over={isOver || undefined}>
              <th scope="row">{id}</th>
              {hasGroups && <td translate="no">{group}</td>}
              <td className="num">
                <div className="budget-bar">
                  <span className="meter" aria-hidden="true">
                    <i style={{ width: `${(used / most) * 100}%` }} />
                  </span>
                  <span style={{ minWidth: `${figure(most).length}ch` }}>{figure(used)}</span>
                  {isOver && <span className="sr-only">, over the limit</span>}
                </div>
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
