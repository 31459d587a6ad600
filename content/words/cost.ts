/** What a program costs, for the verdict pane and the terminal. */
import { counted, grouped } from '#contract/text/counted.ts';
import type { BudgetReport, BudgetUse, CostName } from '#contract/verdict/budget.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';

type Cost = NonNullable<Extract<Verdict, { kind: 'passed' }>['cost']>;

/** "8 messages per operation, on 3 nodes without faults." */
export const costInWords = ({ messagesPerOperation, nodes }: Cost): string =>
  `${counted(Math.round(messagesPerOperation * 10) / 10, 'message')} per operation, on ${counted(nodes, 'node')} without faults.`;

/** "1,204.5". It never rounds, so that a broken budget cannot look equal to its limit. */
export const figure = (amount: number): string => String(amount).replace(/^\d+/, (whole) => grouped(Number(whole)));

/** "12 to 18", or "12" if both ends are equal. */
export const figureRange = (least: number, most: number): string =>
  least === most ? figure(most) : `${figure(least)} to ${figure(most)}`;

const costLabels: Record<CostName, string> = {
  messages: 'Messages sent',
  bytesSent: 'Bytes sent',
  bytesStored: 'Bytes stored',
};

const scopeWords = { cluster: 'by all nodes', node: 'by the costliest node', request: 'per request' };

/** "Messages sent per request". */
export const measureWords = ({ cost, per, group }: BudgetUse): string =>
  `${costLabels[cost]} ${scopeWords[per]}${group ? ` in ${group}` : ''}`;

/** Heads a column of the nodes' own costs, which are never divided by the requests. */
export const nodeCostLabel = ({ cost, per }: BudgetUse): string =>
  costLabels[cost] + (per === 'request' ? ' in all' : '');

export const isOverBudget = ({ used, max }: BudgetUse): boolean => used > max;

/** As many rows as a reader takes in at once. */
const costliestShown = 5;

/** Costliest first. A few more nodes than `costliestShown` are not worth a line that sums them up. */
export function rankedNodes({ nodes }: BudgetReport): Record<'costliest' | 'others', BudgetReport['nodes']> {
  const ranked = nodes.toSorted((one, other) => other.used - one.used || one.id - other.id);
  const shown = ranked.length > costliestShown + 2 ? costliestShown : ranked.length;
  return { costliest: ranked.slice(0, shown), others: ranked.slice(shown) };
}

/** "12 to 18 each", of ranked nodes. */
export const eachWords = (nodes: BudgetReport['nodes']): string =>
  `${figureRange(nodes.at(-1)!.used, nodes[0]!.used)} each`;

/** The points are samples, so the cost may have crossed a little earlier. Empty if no point is over the limit. */
export function crossingWords({ overTime, max }: BudgetReport): string {
  const first = overTime.find(({ used }) => used > max);
  return first ? `First seen over the limit at ${sceneTime(first.at)}.` : '';
}

/** "2.4 s", from the scene's start. */
export const sceneTime = (ms: number): string => `${Math.round(ms / 10) / 100} s`;
