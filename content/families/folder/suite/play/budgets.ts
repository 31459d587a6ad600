/** Holds a scene's costs against the budgets in kata.json. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { inMilliseconds } from '#content/words/time.ts';
import { type CostLog, overSteps, stepNear } from '#contract/folder/costs.ts';
import type { Budget, Description } from '#contract/folder/description.ts';
import { costStepMs } from '#contract/folder/limits.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { BudgetReport, BudgetUse } from '#contract/verdict/budget.ts';
import { groupsIn } from '../author/groups.ts';
import type { Clients } from './clients.ts';
import type { Context } from './context.ts';

const pointsMax = 60;

type Scene = Pick<Context, 'kata' | 'cluster'> & { clients: Clients };

export const isExceeded = ({ used, max }: BudgetReport): boolean => used > max;

/** One for each of the scene's budgets. */
export const budgetReports = (scene: Scene, log: CostLog): BudgetReport[] =>
  Object.entries(scene.kata.description.rules).flatMap(([rule, { title, goal, budget }]) =>
    budget && budget.scene === scene.cluster.scene!.id
      ? { rule, title: goal ?? title, ...measured(scene, log, budget) }
      : [],
  );

/** Whether a budget is exceeded for good. One per request may still recover, as further requests come. */
export const isOverspent = (scene: Scene, log: CostLog): boolean =>
  budgetReports(scene, log).some((report) =>
    report.per === 'request' ? totalIn(report) > report.max * scene.cluster.scene!.requestsMax : isExceeded(report),
  );

/** The disks need not all have been fullest at once, so the largest stands for them. */
const totalIn = ({ cost, nodes }: BudgetReport): number =>
  overSteps(
    cost,
    nodes.map(({ used }) => used),
  );

export const requestsWithin = ({ fromMs, toMs = Infinity }: Budget, times: readonly number[]): number =>
  times.filter((at) => fromMs <= at && at < toMs).length;

function measured(
  { kata, cluster, clients }: Scene,
  log: CostLog,
  budget: Budget,
): Omit<BudgetReport, 'rule' | 'title'> {
  const { cost, per, max, group, fromMs, toMs = Infinity } = budget;
  const members = groupsIn(kata.description, cluster.ids.length)
    .filter(({ name }) => group === undefined || name === group)
    .flatMap(({ name, nodes }) => nodes.map((node) => ({ node, name })));
  const byNode = members.map(({ node }) => log[cost][node]!.slice(stepNear(fromMs), stepNear(toMs)));
  const { length } = byNode[0]!;
  const total = range(length).map((step) => byNode.reduce((sum, steps) => sum + steps[step]!, 0));
  // A final request has a negative name.
  const made = clients.entries.flatMap(({ witnessed: { kind, at }, request }) =>
    kind === 'request' && request!.decision.name >= 0 ? at : [],
  );
  const requests = per === 'request' ? requestsWithin(budget, made) || 1 : 1;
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
  const nodes = members.map(({ node, name }, nth) => ({
    id: cluster.ids[node]!,
    ...(name && { group: name }),
    used: overSteps(cost, byNode[nth]!),
  }));
  const scene = kata.description.scenes![budget.scene]!.title;
  return { cost, per, max, ...(group && { group }), used: usedIn(0, length), scene, nodes, overTime };
}

/** In the order of the rules, and without a report's details. Undefined if there are none. */
export function budgetUses({ rules }: Description, reports: readonly BudgetUse[]): BudgetUse[] | undefined {
  const uses = Object.keys(rules)
    .flatMap((id) => reports.find(({ rule }) => rule === id) ?? [])
    .map(({ rule, title, cost, per, max, group, used }) => ({
      rule,
      title,
      cost,
      per,
      max,
      ...(group && { group }),
      used,
    }));
  return uses.length > 0 ? uses : undefined;
}

/** "Node 3 stored 4,210 bytes, but the budget is 1,000." */
export function overrunInWords({ cost, per, max, group, used, nodes }: BudgetReport, { fromMs, toMs }: Budget): string {
  const who =
    per === 'node' ? `Node ${nodes.find((node) => node.used === used)!.id}` : `The nodes${group ? ` of ${group}` : ''}`;
  const amount = counted(used, cost === 'messages' ? 'message' : 'byte');
  const until = toMs === undefined ? 'on' : `to ${inMilliseconds(toMs)}`;
  const since = fromMs > 0 || toMs !== undefined ? ` from ${inMilliseconds(fromMs)} ${until}` : '';
  const did = `${cost === 'bytesStored' ? 'stored' : 'sent'} ${amount}${per === 'request' ? ' per request' : ''}${since}`;
  return `${who} ${did}, but the budget is ${grouped(max)}.`;
}
