/** Holds a scene's costs against the budgets in kata.json. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { inMilliseconds } from '#content/words/time.ts';
import { type CostLog, overSteps, stepNear } from '#contract/folder/costs.ts';
import type { Budget, Description } from '#contract/folder/description.ts';
import { costStepMs } from '#contract/folder/limits.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { BudgetReport, BudgetUse } from '#contract/verdict/budget.ts';
import { groupsIn } from '../groups.ts';
import type { Context } from './context.ts';

const pointsMax = 60;

type Scene = Pick<Context, 'kata' | 'cluster'>;

export const isExceeded = ({ used, max }: BudgetReport): boolean => used > max;

/** One for each of the scene's budgets. */
export const budgetReports = (scene: Scene, log: CostLog): BudgetReport[] =>
  Object.entries(scene.kata.description.rules).flatMap(([rule, { title, goal, budget }]) =>
    budget && budget.scene === scene.cluster.scene!.id
      ? { rule, title: goal ?? title, ...measured(scene, log, budget) }
      : [],
  );

function measured({ kata, cluster }: Scene, log: CostLog, budget: Budget): Omit<BudgetReport, 'rule' | 'title'> {
  const { cost, per, max, fromMs } = budget;
  const byNode = log[cost].map((steps) => steps.slice(stepNear(fromMs)));
  const { length } = byNode[0]!;
  const total = range(length).map((step) => byNode.reduce((sum, steps) => sum + steps[step]!, 0));
  const requests = per === 'request' ? cluster.scene!.requestTimes.filter((at) => at >= fromMs).length : 1;
  /** It rounds up, so that a cost beyond the limit never looks as if it were within it. */
  const usedIn = (from: number, to: number): number => {
    const most = Math.max(
      ...(per === 'node' ? byNode : [total]).map((steps) => overSteps(cost, steps.slice(from, to))),
    );
    return Math.ceil((10 * most) / requests) / 10;
  };
  const stride = Math.ceil(length / pointsMax) || 1;
  const overTime = range(Math.ceil(length / stride) + 1).map((point) => {
    const to = Math.min(length, point * stride);
    const used = cost === 'bytesStored' ? usedIn(Math.max(0, (point - 1) * stride), Math.max(1, to)) : usedIn(0, to);
    return { at: fromMs + to * costStepMs, used };
  });
  const nodes = groupsIn(kata.description, cluster.ids.length).flatMap(({ name, nodes }) =>
    nodes.map((node) => ({
      id: cluster.ids[node]!,
      ...(name && { group: name }),
      used: overSteps(cost, byNode[node]!),
    })),
  );
  const scene = kata.description.scenes![budget.scene]!.title;
  return { cost, per, max, used: usedIn(0, length), scene, nodes, overTime };
}

/** In the order of the rules, and without a report's details. Undefined if there are none. */
export function budgetUses({ rules }: Description, reports: readonly BudgetUse[]): BudgetUse[] | undefined {
  const uses = Object.keys(rules)
    .flatMap((id) => reports.find(({ rule }) => rule === id) ?? [])
    .map(({ rule, title, cost, per, max, used }) => ({ rule, title, cost, per, max, used }));
  return uses.length > 0 ? uses : undefined;
}

/** "Node 3 stored 4,210 bytes, but the budget is 1,000." */
export function overrunInWords({ cost, per, max, used, nodes, overTime }: BudgetReport): string {
  const who = per === 'node' ? `Node ${nodes.find((node) => node.used === used)!.id}` : 'The nodes';
  const amount = counted(used, cost === 'messages' ? 'message' : 'byte');
  const since = overTime[0]!.at > 0 ? ` from ${inMilliseconds(overTime[0]!.at)} on` : '';
  const did = `${cost === 'bytesStored' ? 'stored' : 'sent'} ${amount}${per === 'request' ? ' per request' : ''}${since}`;
  return `${who} ${did}, but the budget is ${grouped(max)}.`;
}
