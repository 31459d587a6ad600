/** Each node's state, and the checks that have failed. */
import type { Findings } from '#content/families/cluster/world/steering/position.ts';
import type { Lane } from '#contract/game/steering.ts';
import { breachesOf } from '../checks.ts';
import type { History } from '../history.ts';
import type { ElectionCluster } from './cluster.ts';

export const findingsOf = ({ history }: ElectionCluster): Findings => ({
  lanes: history.ids.map((_, node) => laneOf(node, history)),
  breaches: breachesOf(history),
});

const none = '–';
const shown = (value: number | undefined): string => (value === undefined ? none : value === -1 ? 'null' : `${value}`);

function laneOf(node: number, { ids, nodes, disks }: History): Lane {
  const { memory, disk, voters } = nodes[node]!;
  const votes = memory?.role === 'Follower' ? [] : voters.map((voter) => ids[voter]);
  const log = disk?.log ?? [];
  const entries = log.length > 4 ? `${log.length}, to term ${log.at(-1)}` : log.join(' ') || 'empty';
  return {
    name: `Node ${ids[node]}`,
    stroke: 'plain',
    status: memory?.role ?? 'Down',
    facts: [
      { name: 'currentTerm', value: shown(memory?.term), stored: shown(disk?.term ?? 0) },
      { name: 'votedFor', value: shown(memory?.vote), stored: shown(disk?.vote ?? -1) },
      { name: 'voters', value: votes.length > 0 ? `{${votes.join()}}` : none },
      ...(disks.some((first) => first?.log.length) ? [{ name: 'log', value: entries }] : []),
    ],
  };
}
