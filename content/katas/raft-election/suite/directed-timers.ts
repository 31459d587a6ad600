/** Directed schedules for one node's timers: the ends of their range, their spread, and peers that fall silent. */
import { crashesEvery, type Directed, generous, heartbeat, node, request, saved, unheard } from './directed-nodes.ts';
import type { RaftSchedule } from './schedule.ts';
import { range } from './seeded.ts';

/**
 * With these seeds, node 0's first four draws are all above 0.995, or all below 0.005. They were found by search. A
 * `random` that always gave one value would hang a node that draws until it gets another.
 */
export const extremeSeeds = { high: 3_527_622_920, low: 4_087_566_658 };

/** For each of those, a seed that does the same to `Math.random`. */
const guestSeeds = new Map([
  [extremeSeeds.high, 1_663_084_098],
  [extremeSeeds.low, 1_083_735_679],
]);

/** It follows from the world's seed, which shrinking and replays keep. */
export const guestSeedOf = ({ world }: RaftSchedule): number | undefined => guestSeeds.get(world.seed);

/**
 * A node that polls its clock is latest if its deadline falls just after a tick. So its timer is reset at every phase
 * of its ticker. Either extreme may give the longest timeout, and the other then gives the shortest.
 */
const extremes = Object.values(extremeSeeds).flatMap((seed): Directed[] => {
  const phases = seed === extremeSeeds.high ? range(24).map((n) => 1 + n) : range(8).map((n) => 1 + 3 * n);
  const setting = { size: 2, seed, disk: saved };
  return [
    // The timers of a start, and of a candidate.
    { ...setting, endAt: 1_000 },
    ...phases.map((at) => ({ ...setting, size: 3, endAt: at + 360, moves: [heartbeat(at, 1)] })),
    ...[1, 9, 17].map((at) => ({ ...setting, endAt: at + 360, moves: [request(at, 1)] })),
    // The timer of a leader that steps down.
    { ...setting, endAt: 720, manners: generous, moves: [request(351, 1, 1, 'shorter')] },
  ];
});

/** Most tickers divide this period, so that they add the same delay in every round. */
const periodMs = 600;
const rounds = range(13).map((n) => 10 + periodMs * n);
const inRounds = { endAt: periodMs * rounds.length, disk: saved };

/** One thing resets the timer again and again, and each time the node is left to time out. */
const sameResets: Directed[] = [
  // The first heartbeat ends the node's candidacy, and the second reaches a follower.
  { ...inRounds, seed: 271, moves: rounds.flatMap((at) => [heartbeat(at, 1, 1), heartbeat(at + 1, 1)]) },
  // Likewise, a refused request comes before the one that is granted.
  { ...inRounds, seed: 272, moves: rounds.flatMap((at) => [request(at, 1, 1, 'shorter'), request(at + 1, 2)]) },
  { ...inRounds, seed: 273, faults: crashesEvery(340, 12), endAt: 340 * 13 },
  { ...inRounds, seed: 274, size: 2, manners: generous, moves: rounds.map((at) => request(at, 1, 1, 'shorter')) },
];

/** A leader must keep sending heartbeats to silent peers. If it steps down instead, it must stand again. */
const silentPeers: Directed[] = [
  // They still vote, so a leader that steps down wins again, and shows whether it always waits equally long.
  { seed: 281, endAt: 31_500, manners: { ...generous, ignoresHeartbeatsFrom: 500 } },
  // One peer still answers, which is no majority. The others ask for votes in the leader's term.
  {
    size: 5,
    seed: 283,
    endAt: 2_500,
    manners: generous,
    faults: [...unheard([3, 4], 0, 2_500), ...unheard([2], 400, 2_500)],
    moves: range(14).map((n) => request(500 + 140 * n, 4)),
  },
];

export const directedTimers: readonly RaftSchedule[] = [extremes, sameResets, silentPeers].flat().map(node);
