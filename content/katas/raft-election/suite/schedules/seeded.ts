/** Random schedules. */
import { seededCrashes, seededCuts, seededIds, swarmNetwork } from '#content/families/cluster/suite/seeded.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Random } from '#grader/sim/random.ts';
import type { RaftDisk } from '../../world/protocol.ts';
import type { Move, RaftSchedule, Trigger } from './schedule.ts';

const sizes = [1, 2, 3, 3, 3, 4, 4, 5, 5, 7];

/**
 * A node that polls its clock every millisecond would spend its CPU time on ticks in which nothing happens. So most
 * random schedules end after this many, which a 10 ms ticker seldom reaches. The directed ones are played in full.
 */
const idleTicksMax = 1_000;
const playedInFullOneIn = 16;
const idleTicksFor = (seed: number): number => (seed % playedInFullOneIn === 0 ? Infinity : idleTicksMax);

/** A cluster of the submission's nodes: faults, then calm. */
export function seededCluster(random: Random): RaftSchedule {
  const size = random.pick(sizes);
  const calmAt = random.pick([300, 600, 900]);
  const network = swarmNetwork(random);
  const faults = [...seededCrashes(random, size, calmAt), ...seededCuts(random, size, calmAt)];
  const [ids, disks, seed] = [seededIds(random, size), seededDisks(random, size), random.uint32()];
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
      endAt: calmAt + network.delayMaxMs + network.spikeMs + 6_000,
    },
    triggers: random.chance(0.6) ? [seededTrigger(random)] : [],
    peers: { kind: 'submission' },
    liveness: { connected: range(size), rule: 'leader-elected' },
    idleTicksMax: idleTicksFor(seed),
  };
}

/** One of the submission's nodes, among peers that the judge plays. */
export function seededNode(random: Random): RaftSchedule {
  const size = random.pick([2, 3, 3, 4, 5]);
  const endAt = random.pick([500, 900, 1_500]);
  const pace = random.pick([15, 40, 90, 200]);
  const moves: Move[] = [];
  const odds = {
    requests: random.pick([0.2, 0.5, 0.8]),
    older: random.pick([0, 0.15, 0.4]),
    higher: random.pick([0.05, 0.2, 0.5]),
  };
  for (let at = random.between(1, pace); at < endAt; at += random.between(1, 2 * pace)) {
    const kind = random.fraction();
    const move: Move = {
      at,
      from: random.between(1, size - 1),
      type: random.chance(odds.requests) ? 'RequestVote' : 'AppendEntries',
      termOffset:
        kind < odds.older ? -random.between(1, 2) : kind < odds.older + odds.higher ? random.between(1, 3) : 0,
      log: random.pick(['equal', 'equal', 'longer', 'shorter', 'older-term', 'newer-term']),
    };
    moves.push(move);
    // The network delivers a request twice, or a candidate asks again.
    if (random.chance(0.2))
      moves.push({ ...move, at: at + random.between(0, 30), termOffset: Math.min(move.termOffset, 0) });
  }
  moves.sort((a, b) => a.at - b.at);
  const [ids, disks, seed] = [seededIds(random, size), seededDisks(random, size), random.uint32()];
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
    peers: {
      kind: 'scripted',
      moves,
      manners: {
        grant: random.pick([0, 0.3, 0.7, 1]),
        higher: random.pick([0, 0.05, 0.2]),
        lost: random.pick([0, 0.2]),
        twice: random.pick([0, 0.3, 0.6]),
        delayMaxMs: random.pick([10, 60, 400]),
      },
    },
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
  const term = random.between(1, 6);
  return range(size).map(() => {
    const log: number[] = [];
    let entry = 1;
    for (let left = random.between(0, 4); left > 0; left--) {
      entry = Math.min(term, entry + random.between(0, 2));
      log.push(entry);
    }
    const behind = random.chance(0.3) ? random.between(0, 1) : 0;
    return { term: Math.max(log.at(-1) ?? 1, term - behind), vote: -1, log };
  });
}
