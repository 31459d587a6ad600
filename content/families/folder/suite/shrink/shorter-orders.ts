/** Orders that might fail as an execution did, in fewer events. */
import { indexWithout } from '#content/families/cluster/suite/smaller.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { withoutChunks } from '#grader/check/shrink.ts';
import type { Order, Step } from '../play/order.ts';
import { clusterWithout } from './scripts.ts';

/** Other random numbers give other time-outs, which may spare an election. */
const otherSeeds = 8;

/** Boldest first. `cited` are the events that the broken rule cites. */
export function* shorterOrders(whole: Order, cited: readonly number[], nodesMin: number): Generator<Order> {
  const last = Math.max(...cited);
  const order = { ...whole, steps: whole.steps.filter(({ event }) => event <= last) };
  const { cluster, steps } = order;
  yield { ...order, steps: causalPast(steps, cited) };
  yield { ...order, steps: steps.filter((step) => step.kind !== 'receive' || !step.isRepeat) };
  if (cluster.ids.length > nodesMin && !cluster.namesNodes)
    for (const gone of range(cluster.ids.length)) yield withoutNode(order, gone);
  for (const fewer of withoutChunks(steps)) yield { ...order, steps: fewer };
  for (const more of range(otherSeeds))
    yield { ...order, cluster: { ...cluster, seed: (cluster.seed + more + 1) >>> 0 } };
}

/** The steps that happen before a cited event, in Lamport's sense. */
function causalPast(steps: readonly Step[], cited: readonly number[]): Step[] {
  /** By node: its last event that is needed. */
  const needed: number[] = [];
  const past: Step[] = [];
  for (const step of steps.toReversed()) {
    if (cited.includes(step.event)) needed[step.node] = Math.max(needed[step.node] ?? 0, step.event);
    if (step.event > (needed[step.node] ?? -1)) continue;
    if (step.kind === 'receive') needed[step.from] = Math.max(needed[step.from] ?? 0, step.sentIn);
    past.push(step);
  }
  return past.toReversed();
}

function withoutNode(order: Order, gone: number): Order {
  const steps = order.steps.flatMap((step): Step[] => {
    if (step.node === gone) return [];
    const node = indexWithout(step.node, gone);
    if (step.kind !== 'receive') return [{ ...step, node }];
    return step.from === gone ? [] : [{ ...step, node, from: indexWithout(step.from, gone) }];
  });
  return { ...order, cluster: clusterWithout(order.cluster, gone), steps };
}
