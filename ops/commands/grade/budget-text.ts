/** Costs against their budgets, in a terminal. */
import {
  crossingWords,
  eachWords,
  figure,
  measureWords,
  nodeCostLabel,
  rankedNodes,
  sceneTime,
} from '#content/words/cost.ts';
import { counted } from '#contract/text/counted.ts';
import type { BudgetReport, BudgetUse } from '#contract/verdict/budget.ts';
import { type Paint, shown, shownTitle } from './paint.ts';

/** One line per budget, below a heading. Empty if there are none. */
export function budgetLines(budgets: readonly BudgetUse[] | undefined, paint: Paint): string[] {
  if (!budgets?.length) return [];
  const rows = budgets.map((one) => [shownTitle(one.title), measureWords(one), figure(one.used), figure(one.max)]);
  const [head, ...lines] = aligned([['Budget', 'Cost', 'Used', 'Limit'], ...rows], 2);
  return [paint('dim', head!), ...lines];
}

/** The chart, and the table of the costliest nodes. */
export function brokenBudgetLines(budget: BudgetReport, paint: Paint): string[] {
  const { costliest, others } = rankedNodes(budget);
  const hasGroups = budget.nodes.some(({ group }) => group !== undefined);
  const row = (node: string, group: string, used: string) => (hasGroups ? [node, group, used] : [node, used]);
  const rows = costliest.map(({ id, group = '', used }) => row(String(id), shown(group), figure(used)));
  const [head, ...lines] = aligned([row('Node', 'Group', nodeCostLabel(budget)), ...rows], hasGroups ? 2 : 1);
  return [
    `  ${measureWords(budget)}, in the scene “${shownTitle(budget.scene)}”:`,
    ...chartLines(budget, paint),
    '',
    paint('dim', head!),
    ...lines,
    ...(others.length > 0 ? [`  ${counted(others.length, 'other node')}: ${eachWords(others)}`] : []),
  ];
}

const bars = '▁▂▃▄▅▆▇█';

/** One bar per point. Carets mark those over the limit, because the output may have no colours. */
function chartLines(budget: BudgetReport, paint: Paint): string[] {
  const { overTime, max } = budget;
  if (overTime.length < 2) return [];
  const highest = Math.max(...overTime.map(({ used }) => used)) || 1;
  const line = overTime.map(({ used }) => bars[Math.round((used / highest) * (bars.length - 1))]).join('');
  const carets = overTime.map(({ used }) => (used > max ? '^' : ' ')).join('');
  const from = `  ${sceneTime(overTime[0]!.at)} `;
  return [
    `${from}${line} ${sceneTime(overTime.at(-1)!.at)}`,
    ' '.repeat(from.length) + paint('red', carets.trimEnd()),
    `  ${crossingWords(budget)}`,
  ];
}

/** The first `textColumns` align left, and the figures after them right. */
function aligned(rows: readonly string[][], textColumns: number): string[] {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)));
  const padded = (cell: string, column: number): string =>
    column < textColumns ? cell.padEnd(widths[column]!) : cell.padStart(widths[column]!);
  return rows.map((row) => `  ${row.map(padded).join('  ')}`);
}
