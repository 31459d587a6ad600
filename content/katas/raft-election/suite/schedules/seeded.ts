/** Random schedules. */
import { seededCrashes, seededCuts, seededIds, swarmNetwork } from '#content/families/cluster/suite/seeded.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Random } from '#grader/sim/random.ts';
import type { RaftDisk } from '../../world/protocol.ts';
import type { RaftSchedule, Trigger } from './schedule.ts';
import { seededBehaviour, seededMoves } from './seeded-peers.ts';

const sizes = [1, 2, 3, 3, 3, 4, 4, 5, 5, 7];

/**
 * A node that polls its clock every millisecond would spend its CPU time on ticks in which nothing happens. So most
 * random schedules end after this many, which a 10 ms ticker seldom reaches. The directed ones are played in full.
 */
const idleTicksMax = 1_000;
const playedInFullOneIn = 16;
const idleTicksFor = (seed: number): number => (seed % playedInFullOneIn === 0 ? Infinity : idleTicksMax);

/** Waiting for a leader and watching it takes most of a cluster's events, and finds few bugs. */
const watchedShare = 0.25;

/**
 * A cluster of the submission's nodes: faults, then calm. Keep the draws up to the network's, because a stored
 * counterexample gets its delays from here.
 */
export function seededCluster(random: Random): RaftSchedule {
  const size = random.pick(sizes);
  const calmAt = random.pick([300, 600, 900]);
  const network = swarmNetwork(random);
  const faults = [...seededCrashes(random, size, calmAt), ...seededCuts(random, size, calmAt)];
  const ids = seededIds(random, size);
  const disks = seededDisks(random, size);
  const seed = random.uint32();
  const isWatched = random.chance(watchedShare);
  return {
    world: {
      ids,
      disks,
      seed,
      commonDraws: random.pick([0, 0, 1, 2]),
      network,
      faults,
      moments: [],
      fates: null,
      calmAt,
      endAt: calmAt + network.delayMaxMs + (isWatched ? network.spikeMs + 6_000 : 0),
    },
    triggers: random.chance(0.6) ? [seededTrigger(random)] : [],
    peers: { kind: 'submission' },
    liveness: isWatched ? { connected: range(size), rule: 'leader-elected' } : null,
    idleTicksMax: idleTicksFor(seed),
  };
}

/** One of the submission's nodes, among peers that the judge plays. */
export function seededNode(random: Random): RaftSchedule {
  const size = random.pick([2, 3, 3, 4, 5, 5]);
  const endAt = random.pick([500, 900, 1_500]);
  const behaviour = seededBehaviour(random, size);
  const moves = seededMoves(random, size, endAt, behaviour);
  const ids = seededIds(random, size);
  const disks = seededDisks(random, size);
  const seed = random.uint32();
  return {
    world: {
      ids,
      disks,
      seed,
      commonDraws: 0,
      network: { delayMinMs: 1, delayMaxMs: 5, loss: 0, duplication: 0, spike: 0, spikeMs: 0 },
      faults: seededCrashes(random, 1, endAt),
      moments: moves.map((move) => move.at),
      fates: null,
      calmAt: endAt,
      endAt,
    },
    triggers: random.chance(0.4) ? [{ ...seededTrigger(random), then: random.pick(['crash', 'crash', 'pause']) }] : [],
    peers: { kind: 'scripted', moves, behaviour },
    liveness: null,
    idleTicksMax: idleTicksFor(seed),
  };
}

function seededTrigger(random: Random): Trigger {
  return {
    on: random.pick(['grant', 'grant', 'win', 'election']),
    nth: random.between(1, 2),
    times: random.pick([1, 1, 3]),
    then: random.pick(['crash', 'crash', 'pause', 'mute', 'deafen', 'isolate']),
    forMs: random.pick([1, 4, 12, 40, 200]),
  };
}

/** Fresh disks, or logs and terms left by an earlier life. */
function seededDisks(random: Random, size: number): (RaftDisk | null)[] {
  if (random.chance(0.5)) return range(size).map(() => null);
  // Some terms and logs are about to gain a digit or a byte.
  const firstTerm = random.pick([1, 1, 1, 8, 8, 98, 65_530]);
  const lengthMin = random.pick([0, 0, 8]);
  const term = firstTerm + random.between(0, 5);
  return range(size).map(() => {
    const log = new Array<number>(lengthMin).fill(1);
    let entry = firstTerm;
    for (let left = random.between(0, 4); left > 0; left--) {
      entry = Math.min(term, entry + random.between(0, 2));
      log.push(entry);
    }
    const behind = random.chance(0.3) ? random.between(0, 1) : 0;
    return { term: Math.max(log.at(-1) ?? 1, term - behind), vote: -1, log };
  });
}
