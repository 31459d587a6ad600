/**
 * Each seeded schedule draws its own mix of faults and habits ("swarm testing", Groce et al. 2012), because extremes
 * find bugs that averages never reach. The adversary then improvises within that mix, as the execution unfolds.
 */
import { seededIds } from '#content/families/cluster/suite/seeded.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { type FaultName, stagesFor } from '#contract/folder/stages.ts';
import { type Random, randomOf } from '#grader/sim/random.ts';
import type { Author, Plan } from '../author/author.ts';
import type { Cluster } from '../play/script.ts';
import type { Seeded, Style } from './seeded.ts';

export interface Mix {
  style: Style;
  cluster: Omit<Cluster, 'namesNodes'>;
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
  if (style === 'tour' || style === 'isolation') {
    const ids = range(size);
    const cluster = { ids, tags: ids, startsAt: ids.map(() => 0), seed };
    return { style, cluster, faults: new Set(), isUneven: false, isPatient: false, random };
  }
  const tags = range(size);
  const lateMs = random.pick([0, 0, 0, 40, 300]);
  const starts = tags.map(() => random.between(0, lateMs));
  const earliest = Math.min(...starts);
  const ids = idsOf(random, style, tags.length);
  const cluster = { ids, tags, startsAt: starts.map((at) => at - earliest), seed };

  const faults = new Set<FaultName>();
  for (const [index, { brings }] of stagesFor(description.faults)
    .slice(0, stage + 1)
    .entries())
    for (const fault of brings)
      if (index === stage || fault === needed[style] || random.chance(chanceOf[fault])) faults.add(fault);
  const mayBeUneven = stage > 0 || !description.faults.includes('reordering');
  return {
    style,
    cluster,
    faults,
    isUneven: mayBeUneven && random.chance(0.6),
    isPatient: random.chance(0.06),
    random,
  };
}

function idsOf(random: Random, style: Style, size: number): number[] {
  if (style === 'long' && random.chance(0.5)) return confusableIds.slice(0, size);
  if (random.chance(0.7)) return seededIds(random, size);
  // Small gaps upset arithmetic that large ones do not.
  const free = range(2 * size + 1);
  return range(size).map(() => free.splice(random.below(free.length), 1)[0]!);
}

/** The fault that a style needs, if its stage has it. */
const needed: Partial<Record<Style, FaultName>> = {
  chain: 'reordering',
  relay: 'loss',
  siege: 'loss',
  long: 'duplicates',
};

/** That a fault of an earlier stage takes part. */
const chanceOf: Record<FaultName, number> = {
  reordering: 0.85,
  duplicates: 0.6,
  loss: 0.6,
  partitions: 0.3,
  pauses: 0.4,
  crashes: 0.2,
  restarts: 0.5,
};

/** Requests, each with an id, and a node in case the suite has looked at it. */
export interface Workload extends Plan {
  targets: number[];
  ids: number[];
}

export function planFor(mix: Mix, author: Author, count: number): Workload {
  const { random, cluster, style } = mix;
  const places = range(count);
  const size = cluster.ids.length;
  const isOnOneNode = style === 'marathon' || ((style === 'burst' || style === 'long') && random.chance(0.5));
  const favourite = isOnOneNode ? random.below(size) : undefined;
  const targets = places.map((nth) => favourite ?? (style === 'tour' ? nth % size : random.below(size)));
  const plan = author.plan(
    random.uint32(),
    cluster.ids,
    targets.map((node) => cluster.ids[node]!),
  );
  // Steps of any size visit every remainder of a prime, in an order that means nothing.
  const first = random.below(997);
  const step = random.between(100, 900);
  const ids = places.map((nth) => (style === 'tour' ? nth + 1 : ((first + nth * step) % 997) + 1));
  return { ...plan, targets, ids };
}
