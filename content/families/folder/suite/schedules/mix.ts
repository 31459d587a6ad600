/**
 * Each seeded schedule draws its own mix of faults and habits ("swarm testing", Groce et al. 2012), because extremes
 * find bugs that averages never reach. The adversary then decides within that mix, as the execution unfolds.
 */
import { seededIds } from '#content/families/cluster/suite/seeded.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { clockLimits, nodesMax } from '#contract/folder/limits.ts';
import { type FaultName, stagesFor } from '#contract/folder/stages.ts';
import { type Random, randomOf } from '#grader/sim/random.ts';
import type { Clock } from '#grader/sim/world/schedule.ts';
import { askedNodes } from '../author/groups.ts';
import type { Controls } from '../play/adversary.ts';
import type { Cluster, Links } from '../play/script.ts';
import { has, type NodeSet, only, someFrom } from './node-set.ts';
import type { Seeded, Style } from './seeded.ts';

export interface Mix {
  style: Style;
  cluster: Omit<Cluster, 'namesNodes'>;
  everyone: NodeSet;
  /** The nodes that get requests. */
  asked: readonly number[];
  faults: ReadonlySet<FaultName>;
  /** Whether a message may take less than the usual delay. */
  isUneven: boolean;
  isPatient: boolean;
  /** For everything else. */
  random: Random;
}

/** Joined to a counter without a separator, or sorted as texts, these go wrong. */
const confusableIds = [1, 11, 2, 12, 21, 10, 3];

export function mixOf(description: Description, { stage, style, size, seed }: Seeded): Mix {
  const random = randomOf(seed);
  const everyone = only(size) - 1;
  const asked = askedNodes(description, size);
  if (style === 'tour' || style === 'isolation') {
    const ids = range(size);
    const cluster = { ids, tags: ids, startsAt: ids.map(() => 0), seed };
    return { style, cluster, everyone, asked, faults: new Set(), isUneven: false, isPatient: false, random };
  }
  const tags = range(size);
  const lateMs = random.pick([0, 0, 0, 40, 300]);
  const starts = tags.map(() => random.between(0, lateMs));
  const earliest = Math.min(...starts);
  const ids = idsOf(random, style, tags.length);
  const startsAt = starts.map((at) => at - earliest);

  const faults = new Set<FaultName>();
  for (const [index, { brings }] of stagesFor(description.faults)
    .slice(0, stage + 1)
    .entries())
    for (const fault of brings)
      if (index === stage || needed[style]?.includes(fault) || random.chance(chanceOf[fault])) faults.add(fault);
  // Nothing may hold a sequence up, or it would never get far.
  if (style === 'sequence') for (const fault of faults) if (fault !== 'restarts') faults.delete(fault);
  const mayBeUneven = stage > 0 || !description.faults.includes('reordering');
  return {
    style,
    cluster: { ids, tags, startsAt, seed, clocks: faults.has('clocks') ? wrongClocks(random, size) : undefined },
    everyone,
    asked,
    faults,
    isUneven: mayBeUneven && random.chance(0.6),
    isPatient: random.chance(0.06),
    random,
  };
}

/** A margin that is too small shows only if a minority's clocks are as slow as they may be, and the rest as fast. */
export function wrongClocks(random: Random, size: number): Clock[] {
  const { offsetMsMax, driftMax } = clockLimits;
  const spreadMs = random.pick([0, 2_000, offsetMsMax, offsetMsMax]);
  const drifts = random.chance(0.25) ? [-1, -0.5, 0, 0.5, 1] : undefined;
  const slow = someFrom(random, Math.max(1, (size - 1) >> 1), only(size) - 1);
  return range(size).map((node) => ({
    offsetMs: random.between(0, spreadMs),
    rate: 1 + driftMax * (drifts ? random.pick(drifts) : has(slow, node) ? -1 : 1),
  }));
}

function idsOf(random: Random, style: Style, size: number): number[] {
  // The wider gaps below would pass 100.
  if (size > nodesMax.drawn) return random.chance(0.5) ? range(size) : someIds(random, range(2 * size + 1), size);
  if (style === 'long' && random.chance(0.5)) return confusableIds.slice(0, size);
  if (random.chance(0.55)) return seededIds(random, size);
  // Small gaps upset arithmetic that large ones do not, and so do ids with the same remainder.
  const free = random.chance(0.4) ? range(2 * size + 1) : range(size).map((nth) => nth * size);
  return someIds(random, free, size);
}

const someIds = (random: Random, free: number[], count: number): number[] =>
  range(count).map(() => free.splice(random.below(free.length), 1)[0]!);

/** The faults that a style needs, if its stage has them. */
const needed: Partial<Record<Style, readonly FaultName[]>> = {
  leaders: ['reordering', 'duplicates', 'loss', 'partitions'],
  failovers: ['loss', 'partitions'],
  cascade: ['loss', 'crashes'],
  partition: ['loss', 'partitions'],
  long: ['duplicates'],
};

/** That a fault of an earlier stage takes part. */
const chanceOf: Record<FaultName, number> = {
  reordering: 0.85,
  duplicates: 0.6,
  loss: 0.6,
  partitions: 0.3,
  clocks: 0.85,
  pauses: 0.4,
  crashes: 0.2,
  restarts: 0.5,
};

/** So many of the program's own time-outs, in whole milliseconds. The limit bounds the events of a program that also ticks. */
export const timeouts = ({ timeoutMs, kata }: Controls, count: number): number =>
  Math.ceil(Math.min(count * timeoutMs, 2 * kata.description.settleMs));

/** The links of a cut: between a minority and the rest, in one direction or both, or else all links. */
export function drawLinks({ random, cluster: { tags }, everyone }: Mix): Links {
  if (random.chance(0.1)) return { from: tags, to: tags, isMutual: false };
  const few = someFrom(random, random.between(1, Math.max(1, tags.length >> 1)), everyone);
  const { from = [], to = [] } = Object.groupBy(tags, (node) => (has(few, node) ? 'from' : 'to'));
  const isMutual = random.chance(0.6);
  return to.length > 0 && random.chance(0.5) ? { from: to, to: from, isMutual } : { from, to, isMutual };
}
