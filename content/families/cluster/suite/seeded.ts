/**
 * The random parts of a cluster's schedule. Each draws its own fault rates ("swarm testing", Groce et al. 2012), because
 * extremes find bugs that averages never reach. Every fault ends before `calmAt`.
 */
import type { Random } from '#grader/sim/random.ts';
import { lasting, type WorldFault } from '#grader/sim/world/faults.ts';
import type { Network } from '#grader/sim/world/schedule.ts';
import { range } from '../world/quiet-world.ts';

export function swarmNetwork(random: Random): Network {
  const delayMinMs = random.pick([1, 1, 3, 8]);
  return {
    delayMinMs,
    delayMaxMs: delayMinMs + random.pick([0, 4, 12, 30]),
    loss: random.pick([0, 0, 0.05, 0.2, 0.4]),
    duplication: random.pick([0, 0, 0.1, 0.4]),
    spike: random.pick([0, 0, 0.05, 0.2]),
    spikeMs: random.pick([80, 250, 500]),
  };
}

export function seededCrashes(random: Random, size: number, calmAt: number): WorldFault[] {
  const faults: WorldFault[] = [];
  const rate = random.pick([0, 0, 1, 2, 4]);
  for (let node = 0; node < size; node++) {
    let at = 0;
    for (let left = random.between(0, rate); left > 0; left--) {
      at += random.between(20, 300);
      const until = at + random.pick([2, 15, 60, 200]);
      if (until >= calmAt) break;
      faults.push(...lasting({ kind: random.chance(0.4) ? 'pause' : 'crash', at, node }, until));
      at = until;
    }
  }
  return faults;
}

/** Links cut one way or both, around one node or between two groups. */
export function seededCuts(random: Random, size: number, calmAt: number): WorldFault[] {
  if (size < 2 || random.chance(0.4)) return [];
  const faults: WorldFault[] = [];
  for (let left = random.between(1, 2); left > 0; left--) {
    const at = random.between(0, Math.floor(calmAt * 0.6));
    const until = Math.min(calmAt - 1, at + random.between(60, 500));
    const group = random.between(1, (1 << size) - 2);
    const both = random.chance(0.6);
    for (let from = 0; from < size; from++) {
      for (let to = 0; to < size; to++) {
        const out = (group >> from) & 1;
        const into = (group >> to) & 1;
        if (out === into || (!both && out === 1)) continue;
        faults.push(...lasting({ kind: 'cut', at, node: from, to }, until));
      }
    }
  }
  return faults;
}

/** Ids are distinct, and not always 0 … n − 1. */
export function seededIds(random: Random, size: number): number[] {
  if (random.chance(0.7)) return range(size);
  const step = random.between(2, 9);
  const first = random.between(0, 40);
  const ids = range(size).map((index) => first + index * step);
  return random.chance(0.5) ? ids : ids.toReversed();
}
