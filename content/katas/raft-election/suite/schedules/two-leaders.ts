/**
 * Directed schedules that turn a mistake into two leaders of one term. Other schedules find the mistake, but its harm
 * needs luck. These keep nodes down until their turn comes, so they work with any timeouts of 150 to 320 ms.
 */
import { withWorld } from '#content/families/cluster/suite/smaller.ts';
import { lasting, type WorldFault } from '#grader/sim/world/faults.ts';
import { cluster, linksAcross } from './directed-clusters.ts';
import type { RaftSchedule } from './schedule.ts';

const down = (node: number, at: number, until: number): WorldFault[] => lasting({ kind: 'crash', at, node }, until);
const cut = (node: number, to: number, until: number, at = 0): WorldFault[] =>
  lasting({ kind: 'cut', at, node, to }, until);

/** Node 0 stands first and wins term 1 by 340 ms. Node 2 hears nothing of that, and stands for the same term later. */
const lateRival = (restartAt: number): WorldFault[] => [...down(1, 0, 148), ...down(2, 0, restartAt)];

const plans = [
  // The leader, or its voter, restarts and has forgotten its vote.
  ...[0, 1].map((forgetful) => ({
    size: 3,
    faults: [...lateRival(340), ...down(forgetful, 340, 489), ...down(1 - forgetful, 340, 690)],
  })),
  // The voter follows its leader, and votes again.
  { size: 3, faults: [...lateRival(340), ...cut(0, 2, 690)] },
  // The voter hears of term 2 from the restarted leader, and may crash between two saves.
  { size: 3, faults: [...lateRival(440), ...down(0, 340, 341), ...down(1, 340, 489), ...cut(0, 2, 790)] },
  // Two of five nodes are cut off. One counts the other's vote twice, or its refusals, or needs too few votes.
  {
    size: 5,
    network: { duplication: 1 },
    faults: linksAcross(5, (node) => node < 2).flatMap(({ node, to }) => cut(node, to, 340)),
  },
  // Node 1's vote for term 1 reaches node 0 in term 2, which the other two decide between themselves.
  {
    size: 3,
    faults: [
      ...lateRival(500),
      ...lasting({ kind: 'pause', at: 149, node: 1 }, 500),
      ...cut(0, 1, 820, 300),
      ...cut(0, 2, 820),
    ],
  },
  // Node 0 gets one vote in term 1 and another in term 2, while the other three elect a leader.
  {
    size: 5,
    faults: [
      ...down(1, 0, 148),
      ...[2, 3, 4].flatMap((node) => down(node, 0, 299)),
      ...linksAcross(5, (node) => node === 0 || node === 2).flatMap(({ node, to }) => cut(node, to, 640, 299)),
    ],
  },
];

export const twoLeaders: readonly RaftSchedule[] = plans.flatMap((plan) => {
  const faults = plan.faults.toSorted((a, b) => a.at - b.at);
  // Other schedules check what follows once the faults stop.
  const endAt = (faults.at(-1)?.at ?? 0) + 30;
  // A split vote may spoil one try.
  return [131, 132].map((seed) => ({
    ...withWorld(cluster({ ...plan, seed, faults, calmAt: endAt }), { endAt }),
    liveness: null,
  }));
});
