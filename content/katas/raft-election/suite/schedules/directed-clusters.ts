/** Directed schedules for whole clusters. Each targets a bug that random schedules find late. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { lasting, type WorldFault } from '#grader/sim/world/faults.ts';
import type { RaftDisk } from '../../world/protocol.ts';
import type { RaftSchedule, Trigger } from './schedule.ts';

/** A network that only delays messages, and not by much. */
export const gentle = { delayMinMs: 2, delayMaxMs: 8, loss: 0, duplication: 0, spike: 0, spikeMs: 0 };

interface Directed {
  size: number;
  seed: number;
  commonDraws?: number;
  disks?: readonly (RaftDisk | null)[];
  faults?: readonly WorldFault[];
  triggers?: readonly Trigger[];
  network?: Partial<typeof gentle>;
  calmAt?: number;
}

/** A cluster of the submission's nodes, which must have a leader once its faults have stopped. */
export function cluster({
  size,
  seed,
  commonDraws = 0,
  disks = range(size).map(() => null),
  faults = [],
  triggers = [],
  network = {},
  calmAt = 0,
}: Directed): RaftSchedule {
  const lines = { ...gentle, ...network };
  return {
    world: {
      ids: range(size),
      disks,
      seed,
      commonDraws,
      network: lines,
      faults,
      moments: [],
      fates: null,
      calmAt,
      endAt: calmAt + lines.delayMaxMs + lines.spikeMs + 6_000,
    },
    triggers,
    peers: { kind: 'submission' },
    liveness: { connected: range(size), rule: 'leader-elected' },
  };
}

const strike = (on: Trigger['on'], then: Trigger['then'], forMs: number, times = 1): Trigger => ({
  on,
  nth: 1,
  times,
  then,
  forMs,
});

/** Each direction of every link between the two sides of a cluster. */
export const linksAcross = (size: number, side: (node: number) => boolean): { node: number; to: number }[] =>
  range(size).flatMap((node) => range(size).flatMap((to) => (side(node) === side(to) ? [] : [{ node, to }])));

/** A calm network, every size of cluster; 2 and 4 have majorities of 2 and 3. */
const calm = [3, 1, 2, 4, 5, 7].map((size) => cluster({ size, seed: 11 + size }));

/** All draws agree at first: a split vote that only fresh draws can end. */
const sameDraws = [2, 3, 4].map((size) => cluster({ size, seed: 31 + size, commonDraws: 1 }));

/** The voter crashes between its grant and the reply’s arrival, is back at once, and the other candidate asks. */
const crashAfterGrant = range(4).map((seed) =>
  cluster({
    size: 3,
    seed: 50 + seed,
    commonDraws: 1,
    triggers: [strike('grant', 'crash', 2 + seed, 4)],
    network: { delayMaxMs: 20 },
    calmAt: 900,
  }),
);
const crashAfterElection = range(3).map((seed) =>
  cluster({ size: 3, seed: 60 + seed, triggers: [strike('election', 'crash', 5, 2)], calmAt: 900 }),
);

/** The leader crashes, is paused and still believes that it leads, hears nothing, or is not heard. */
const fallenLeaders = (['crash', 'pause', 'deafen', 'mute', 'isolate'] as const).flatMap((then, index) =>
  [3, 5].map((size) => cluster({ size, seed: 70 + index, triggers: [strike('win', then, 450, 2)], calmAt: 1_400 })),
);

/** A minority is down for longer than any timeout, and the leader must keep leading. */
const minorityDown = [3, 5].map((size) => {
  const minority = range(size).slice(Math.floor(size / 2) + 1);
  const faults = minority.flatMap((node) => lasting({ kind: 'crash', at: 1, node }, 1_200));
  return cluster({ size, seed: 85 + size, faults, calmAt: 1_300 });
});

/** Four nodes, split two and two: neither half has three. */
const evenSplit = cluster({
  size: 4,
  seed: 91,
  faults: linksAcross(4, (node) => node % 2 === 0).flatMap((link) => lasting({ kind: 'cut', at: 0, ...link }, 1_200)),
  calmAt: 1_300,
});

/** The node with the shortest log stands first, and must lose. */
const unequalLogs = range(3).map((seed) => {
  const inTerm3 = (...log: number[]): RaftDisk => ({ term: 3, vote: -1, log });
  return cluster({ size: 3, seed: 95 + seed, disks: [inTerm3(1, 1), inTerm3(1, 2), inTerm3(1, 2, 2)] });
});

/** Every node crashes and restarts, one after the other. */
const restarted = [1, 2, 3].map((size) => {
  const faults = range(size).flatMap((node) => lasting({ kind: 'crash', at: 500 + 40 * node, node }, 560 + 40 * node));
  return cluster({ size, seed: 101 + size, faults, calmAt: 800 });
});

/** Five nodes that have a leader, split for good into two and three; the leader may be on either side. */
export const splits: readonly RaftSchedule[] = range(6).map((seed) => {
  const two = [seed % 5, (seed + 1 + (seed % 2)) % 5];
  const side = (node: number) => two.includes(node);
  const faults = linksAcross(5, side).map((link): WorldFault => ({ kind: 'cut', at: 600, ...link }));
  const schedule = cluster({ size: 5, seed: 120 + seed, faults, calmAt: 600 });
  const connected = range(5).filter((node) => !side(node));
  return { ...schedule, liveness: { connected, rule: 'partition-majority-elects' } };
});

export const directedClusters: readonly RaftSchedule[] = [
  ...calm,
  ...sameDraws,
  ...crashAfterGrant,
  ...crashAfterElection,
  ...fallenLeaders,
  ...minorityDown,
  evenSplit,
  ...unequalLogs,
  ...restarted,
];

/**
 * Samples for a pass: the leader of three nodes crashes, and is back soon after the next election. With these seeds the
 * outer nodes usually win, which makes the clearest diagram. There are several because a node that draws its timeouts
 * differently may split the vote.
 */
export const typicalClusters: readonly RaftSchedule[] = [189, 159, 247, 156, 148, 278, 294, 242].map((seed) =>
  cluster({
    size: 3,
    seed,
    network: { delayMinMs: 6, delayMaxMs: 12 },
    triggers: [strike('win', 'crash', 330)],
    calmAt: 900,
  }),
);
