/** The seeded schedules of a verdict: how many have each style, stage and size. mix.ts draws the rest of each. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { type FolderStage, stagesFor } from '#contract/folder/stages.ts';
import type { Random } from '#grader/sim/random.ts';
import { weighted } from './weighted.ts';

/**
 * - `tour`: a few requests, one after the other, which Run shows.
 * - `short`: a few clients, each with a request as soon as it has a result.
 * - `chain`, `relay` and `marathon`: see their adversaries.
 * - `burst`: many requests at once.
 * - `long`: enough requests to outgrow a counter's digit or a bounded memory.
 * - `siege`: one fault that outlasts any patience.
 */
export const styles = [
  'tour',
  'short',
  'chain',
  'relay',
  'marathon',
  'burst',
  'long',
  'siege',
  'isolation',
  'partition',
  'rounds',
] as const;
export type Style = (typeof styles)[number];

export interface Seeded {
  kind: 'seeded';
  /** The index of the last stage whose faults it may have. */
  stage: number;
  style: Style;
  size: number;
  seed: number;
  /** A step's check may list the requests of a `short` one. */
  requests?: string;
}

/** A chain follows replies, and a relay race needs none. */
const styleWeights: Record<'withReplies' | 'without', Partial<Record<Style, number>>> = {
  withReplies: { short: 22, chain: 67, marathon: 3.5, burst: 2, long: 1.5, siege: 4 },
  without: { short: 45, relay: 29, burst: 10, long: 7, siege: 9 },
};

/** By size. Three nodes are the fewest with a minority, and four the fewest in which two votes are no majority. */
const sizeWeights = [0, 5, 6, 55, 9, 25, 3, 2];

/**
 * The stage in which a style finds the most, and the chance that it goes straight there. Plots need all faults. A crash
 * spoils a siege, and a restart spoils the wait for a dead node, because each cancels the requests.
 */
const favouriteStages: Partial<Record<Style, readonly [id: string, chance: number]>> = {
  chain: ['last', 0.75],
  relay: ['last', 0.8],
  marathon: ['last', 0.8],
  siege: ['loss', 0.7],
  short: ['crashes', 0.25],
  burst: ['crashes', 0.25],
};

export function seededOf({ faults, nodes, operations }: Description): (random: Random) => Seeded {
  const stages = stagesFor(faults);
  const weights = styleWeights[Object.values(operations).some(({ reply }) => reply) ? 'withReplies' : 'without'];
  const table = styles.map((style) => [style, weights[style] ?? 0] as const);
  const sizes = range(nodes.max + 1).map((size) => [size, size < nodes.min ? 0 : sizeWeights[size]!] as const);
  return (random) => {
    const style = weighted(random, table);
    const stage = stageFor(random, style, stages);
    const drawn = weighted(random, sizes);
    const other = random.between(nodes.min, nodes.max);
    // A relay race is cheap and needs runners. Many requests cost less, and fill a window sooner, on few links.
    const isBusy = style === 'burst' || style === 'long';
    const size = style === 'relay' ? Math.max(drawn, other) : isBusy ? Math.min(drawn, Math.max(2, other)) : drawn;
    return { kind: 'seeded', stage, style, size, seed: random.uint32() };
  };
}

/** Later stages are likelier, because each repeats the earlier faults. */
function stageFor(random: Random, style: Style, stages: readonly FolderStage[]): number {
  const [wanted, chance] = favouriteStages[style] ?? ['', 0];
  const favourite = wanted === 'last' ? stages.length - 1 : stages.findIndex(({ id }) => id === wanted);
  if (favourite >= 0 && random.chance(chance)) return favourite;
  const table = stages.map((_, stage) => [stage, stage + 1] as const);
  return weighted(random, table);
}

/** Run's schedule, then each size without faults, and then each stage once. */
export function directedOf(description: Description): [tour: Seeded, ...others: Seeded[]] {
  const { nodes, faults } = description;
  const usual: Seeded = { kind: 'seeded', stage: 0, style: 'short', size: usualSizeOf(description), seed: 1 };
  const sizes = range(nodes.max + 1).slice(nodes.min);
  return [
    { ...usual, style: 'tour' },
    ...sizes.map((size) => ({ ...usual, size, seed: size })),
    ...stagesFor(faults).map((_, stage) => ({ ...usual, stage, seed: stage })),
  ];
}

/** The size on which Run plays, and on which a pass's messages are counted. */
export const usualSizeOf = ({ nodes: { min, max } }: Description): number => Math.min(max, Math.max(min, 3));
