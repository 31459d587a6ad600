/** Directed schedules for one node's timers: the ends of their range, their spread, and peers that fall silent. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { gentle } from './directed-clusters.ts';
import {
  crashesEvery,
  type Directed,
  generous,
  heartbeat,
  node,
  request,
  saved,
  silent,
  unheard,
} from './directed-nodes.ts';
import type { Move, RaftSchedule } from './schedule.ts';

/**
 * With these seeds, node 0's first four draws are all above 0.995, or all below 0.005. They were found by search. A
 * `random` that always gave one value would hang a node that draws until it gets another.
 */
export const extremeSeeds = { high: 3_527_622_920, low: 4_087_566_658 };

/**
 * With this seed, eight of node 0's draws span over three quarters of their range, whether it uses every draw or only
 * every second, third or fourth, from any of the first eight. It was found by search, too.
 */
export const spreadSeed = 1_113;
/** With this one, a leader that keeps stepping down also draws a timeout near the top of its range. */
const lonelySeed = 281;

/** For each of those, a seed for `Math.random` that gives extreme or well-spread draws likewise. */
const programSeeds = new Map([
  [extremeSeeds.high, 1_663_084_098],
  [extremeSeeds.low, 1_083_735_679],
  [spreadSeed, 1_178],
  [lonelySeed, 1_178],
]);

/** It follows from the world's seed, which shrinking and replays keep. */
export const programSeedOf = ({ world }: RaftSchedule): number | undefined => programSeeds.get(world.seed);

/**
 * A node that polls its clock is latest if its deadline falls just after a tick. So its timer is reset at every phase
 * of its ticker, and between whole milliseconds, since a deadline on a tick is met at once. Either extreme may give the
 * longest timeout, and the other then gives the shortest.
 */
const extremes = Object.values(extremeSeeds).flatMap((seed): Directed[] => {
  const phases = seed === extremeSeeds.high ? range(24).map((n) => 0.75 + n) : range(8).map((n) => 1 + 3 * n);
  const setting = { size: 2, seed, disk: saved };
  return [
    // The timers of a start, and of a candidate.
    { ...setting, endAt: 1_000 },
    ...phases.map((at) => ({ ...setting, size: 3, endAt: at + 360, moves: [heartbeat(at, 1)] })),
    ...[1, 9, 17].map((at) => ({ ...setting, endAt: at + 360, moves: [request(at, 1)] })),
    // The timer of a leader that steps down.
    { ...setting, endAt: 720, behaviour: generous, moves: [request(351, 1, 1, 'shorter')] },
  ];
});

type Unseeded = Omit<Directed, 'seed'>;

/** Long enough for a dozen of the longest timeouts. */
const dozenRoundsMs = 4_100;

/**
 * The peers make these moves after each election. A node that polls its clock stands on a tick, and this network's
 * delay is constant. So the moves always meet the same phase of its ticker, which cannot make a fixed wait look random.
 */
const afterEachElection = (retorts: readonly Move[], behaviour = silent): Unseeded => ({
  endAt: dozenRoundsMs,
  disk: saved,
  network: { ...gentle, delayMaxMs: gentle.delayMinMs },
  behaviour: { ...behaviour, retorts },
});

/** One thing resets the timer again and again, and each time the node is left to time out. */
const sameResets: Unseeded[] = [
  // A candidate gets no answers, or only refusals.
  afterEachElection([]),
  afterEachElection([], { ...silent, lost: 0 }),
  // The first heartbeat ends the node's candidacy, and the second reaches a follower: in its term, or in the next.
  afterEachElection([heartbeat(1, 1, 1), heartbeat(2, 1, 1)]),
  afterEachElection([heartbeat(1, 1, 1), heartbeat(2, 1, 2)]),
  // Likewise, a refused request comes before the one that is granted.
  afterEachElection([request(1, 1, 1, 'shorter'), request(2, 2, 1)]),
  // A candidate steps down, and a leader does.
  afterEachElection([heartbeat(1, 1)]),
  { ...afterEachElection([request(10, 1, 1, 'shorter')], generous), size: 2 },
  { disk: saved, faults: crashesEvery(340, 12), endAt: 340 * 13 },
];

const compared = (directed: Directed): RaftSchedule => ({ ...node(directed), comparesTimeouts: true });

/** A leader must keep sending heartbeats to silent peers. If it steps down instead, it must stand again. */
const silentPeers: RaftSchedule[] = [
  // They still vote, so a leader that steps down wins again, and shows whether it always waits equally long.
  compared({ seed: lonelySeed, endAt: 31_500, behaviour: { ...generous, ignoresHeartbeatsFrom: 500 } }),
  // One peer still answers, which is no majority. The others ask for votes in the leader's term.
  node({
    size: 5,
    seed: 283,
    endAt: 2_500,
    behaviour: generous,
    faults: [...unheard([3, 4], 0, 2_500), ...unheard([2], 400, 2_500)],
    moves: range(14).map((n) => request(500 + 140 * n, 4)),
  }),
];

export const directedTimers: readonly RaftSchedule[] = [
  ...extremes.map(node),
  ...sameResets.map((directed) => compared({ ...directed, seed: spreadSeed })),
  ...silentPeers,
];

/** A back-off of 5 ms per round reaches its cap in 30 rounds. This leaves a dozen more to compare. */
const backOffMs = 12_400;

/**
 * A timeout that grows with the term has long reached its cap here: a candidate's, a follower's and a voter's. One that
 * grows with each silent leader or wasted vote reaches it on the way. `longRuns` does the same for lost elections.
 */
export const highTerms: readonly RaftSchedule[] = [
  afterEachElection([]),
  { ...afterEachElection([heartbeat(1, 1, 1), heartbeat(2, 1, 1)]), endAt: backOffMs },
  { ...afterEachElection([request(1, 1, 1, 'shorter'), request(2, 2, 1)]), endAt: backOffMs },
].map((directed) => compared({ ...directed, seed: spreadSeed, disk: { ...saved, term: 65_400 } }));
