/** The election's own move: firing a node's timer. */
import { digitOf, type MoveGroup, type Row } from '#content/families/cluster/world/steering/moves.ts';
import type { Steps } from '#grader/check/steps.ts';
import { isIdle } from '../history.ts';
import type { ElectionCluster } from './cluster.ts';

export function movesOf(cluster: ElectionCluster): MoveGroup {
  const { ids, nodes } = cluster.history;
  // A node without a timer keeps its row, so that the other buttons stay where they are.
  const choices = nodes.map(({ memory }, node): Row => {
    const row = { lane: node, title: `Node ${ids[node]}` };
    if (!memory || !cluster.world.hasTimer(node))
      return { ...row, detail: memory ? 'has no timer' : 'is down', offers: [] };
    return {
      ...row,
      detail: memory.role === 'Leader' ? 'heartbeat timer' : `election timer, for term ${memory.term + 1}`,
      offers: [{ move: `fire ${node}`, label: 'Fire', key: digitOf(node, ids), make: () => fire(cluster, node) }],
    };
  });
  return { title: 'Timers', choices };
}

/** Enough for a node that polls its clock every tenth of a millisecond to reach its timeout. */
const idleTicksMax = 4_000;

/** Goes past timers that change nothing, so that a node with a ticker needs one move too. */
function* fire(cluster: ElectionCluster, node: number): Steps<void> {
  for (let ticks = 1; ; ticks++) {
    const events = yield* cluster.eventsOf(cluster.world.fire(node));
    if (!events.every(isIdle) || ticks === idleTicksMax || !cluster.world.hasTimer(node)) return cluster.enter(events);
  }
}
