/** Random schedules: elections, proposals and ticks among faults, then calm. */
import { seededCrashes, seededCuts, seededIds, swarmNetwork } from '#content/families/cluster/suite/seeded.ts';
import { quietWorld, range } from '#content/families/cluster/world/quiet-world.ts';
import { calmMs } from '#content/families/cluster/world/recording.ts';
import type { Random } from '#grader/sim/random.ts';
import { isOnLink } from '#grader/sim/world/faults.ts';
import { type Action, delayMs, diskOf, type LogSchedule } from '../../world/schedule.ts';

export function seeded(random: Random): LogSchedule {
  const size = random.pick([1, 2, 3, 3, 3, 3, 3, 4, 5, 5]);
  const calmAt = random.pick([150, 250, 400]);
  // Without an earlier leader or life, a schedule tests the stage of the bad network.
  const hasPast = random.chance(0.75);
  const standIns = random.chance(0.3) ? range(random.below(size)) : [];
  const faults = seededCrashes(random, size, calmAt).concat(seededCuts(random, size, calmAt));
  const quiet = quietWorld(size, delayMs);
  return {
    world: {
      ...quiet,
      ids: seededIds(random, size),
      disks: hasPast && random.chance(0.3) ? seededDisks(random, size) : quiet.disks,
      seed: random.uint32(),
      network: { ...swarmNetwork(random), delayMinMs: delayMs, delayMaxMs: delayMs + random.pick([0, 10, 40]) },
      faults: (hasPast ? faults : faults.filter(isOnLink)).sort((a, b) => a.at - b.at),
      fates: null,
      calmAt,
      endAt: calmAt + calmMs,
    },
    actions: seededActions(random, { size, calmAt, hasPast, hasStandIns: standIns.length > 0 }),
    standIns,
  };
}

function seededActions(
  random: Random,
  { size, calmAt, hasPast, hasStandIns }: { size: number; calmAt: number; hasPast: boolean; hasStandIns: boolean },
): Action[] {
  const nodes = range(size);
  const elections = hasPast ? random.pick([0.05, 0.15, 0.3]) : 0;
  const proposals = random.pick([0.25, 0.4, 0.6]);
  const actions: Action[] = [{ kind: 'elect', at: 1, nodes }];
  for (let at = 5; at < calmAt; at += random.between(1, 35)) {
    if (random.chance(elections)) actions.push({ kind: 'elect', at, nodes: shuffled(random, nodes) });
    else if (random.chance(proposals))
      actions.push({ kind: 'propose', at, nodes, ...(random.chance(0.2) && { again: true }) });
    else if (hasStandIns && random.chance(0.5))
      actions.push({ kind: 'tick', at, nodes, back: random.between(-2, 3), most: random.below(3) });
    else actions.push({ kind: 'tick', at, nodes });
  }
  return actions;
}

const shuffled = (random: Random, nodes: readonly number[]): number[] =>
  nodes.reduce<number[]>((order, node) => order.toSpliced(random.between(0, order.length), 0, node), []);

/** Parts of one log, which earlier leaders had begun to copy. Terms reach two digits, which sort differently as text. */
function seededDisks(random: Random, size: number): LogSchedule['world']['disks'] {
  const term = random.between(1, 9);
  const terms = range(4)
    .map(() => random.between(1, term))
    .sort((a, b) => a - b);
  return range(size).map(() => diskOf(term, terms.slice(0, random.between(0, 4))));
}
