/** The seeded schedules of a verdict: how many have each style, stage and size. docs/develop/search.md explains them. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { type FolderStage, stagesFor } from '#contract/folder/stages.ts';
import type { Random } from '#grader/sim/random.ts';

/**
 * `leaders`, `failovers`, `isolation` and `partition` have adversaries of their own. The others meet random faults:
 *
 * - `tour`: a few requests, one after the other, which Run shows.
 * - `short`: a few clients, each with a request as soon as it has a result.
 * - `burst`: many requests at once.
 * - `long`: enough requests to outgrow a counter's digit or a bounded memory.
 * - `sequence`: one node gets request after request, and restarts just past a round number of them.
 * - `cascade`: each node that passes news on crashes as soon as it has told one other.
 */
export type Style = 'tour' | 'isolation' | keyof typeof styleWeights.withReplies;

export interface Seeded {
  kind: 'seeded';
  /** The index of the last stage whose faults it may have. */
  stage: number;
  style: Style;
  size: number;
  seed: number;
  /** A step's check may list the requests of a `short` one. */
  requests?: string;
  /** The id of the scene that a `short` one takes its requests from. */
  workload?: string;
  /** Set if it shows a passed step, in at most so many requests: see one-fault.ts. */
  requestsMax?: number;
}

/**
 * By whether the kata's requests take replies. Those that do not are mostly broadcasts, which need no quorum. Between
 * groups, and without requests, less depends on leaders.
 */
const styleWeights = {
  withReplies: { leaders: 80, partition: 3.5, short: 12, burst: 1.5, long: 1.5, sequence: 2, cascade: 0, failovers: 0 },
  without: { leaders: 25, partition: 5, short: 35, burst: 8, long: 5, sequence: 0, cascade: 22, failovers: 0 },
  inGroups: { leaders: 25, partition: 6, short: 25, burst: 2, long: 1, sequence: 1, cascade: 0, failovers: 40 },
  noRequests: { leaders: 20, partition: 10, short: 70, burst: 0, long: 0, sequence: 0, cascade: 0, failovers: 0 },
};
const drawnStyles = Object.keys(styleWeights.without) as (keyof typeof styleWeights.without)[];
export const styles: readonly Style[] = ['tour', 'isolation', ...drawnStyles];

/** By size. Three nodes are the fewest with a minority, and five the fewest in which a minority has two. */
const sizeWeights = { leaders: [0, 0, 1, 52, 7, 40, 1, 1], others: [0, 5, 6, 55, 9, 25, 3, 2] };

/**
 * The stage in which a style finds the most, and the chance that it goes straight there. A restart spoils the wait for a
 * dead node, because it cancels the requests.
 */
const favouriteStages: Partial<Record<Style, readonly [id: string, chance: number]>> = {
  short: ['crashes', 0.25],
  burst: ['crashes', 0.25],
  leaders: ['last', 0.75],
  partition: ['loss', 1],
  failovers: ['last', 0.5],
  cascade: ['last', 0.8],
  sequence: ['last', 0.8],
};

function weightsFor({ operations, groups }: Description): typeof styleWeights.without {
  if (Object.keys(operations).length === 0) return styleWeights.noRequests;
  if (!Object.values(operations).some(({ reply }) => reply)) return styleWeights.without;
  return groups ? styleWeights.inGroups : styleWeights.withReplies;
}

/** The share of the schedules that take their requests from a workload, if the kata has any. */
const workloadShare = 0.4;

export function seededOf(description: Description): (random: Random) => Seeded {
  const { faults, nodes, scenes = {} } = description;
  const workloads = Object.keys(scenes).filter((id) => scenes[id]!.workload);
  const stages = stagesFor(faults);
  const weights = weightsFor(description);
  const sizes = range(nodes.max + 1).slice(nodes.min);
  return (random) => {
    const workload = workloads.length > 0 && random.chance(workloadShare) && { workload: random.pick(workloads) };
    const style = workload ? 'short' : weighted(random, drawnStyles, (one) => weights[one]);
    const stage = stageFor(random, style, stages);
    const drawn = weighted(random, sizes, (size) => sizeWeights[style === 'leaders' ? style : 'others'][size] ?? 1);
    const other = random.pick(sizes);
    // A cascade is cheap and needs nodes. Many requests cost less, and fill a window sooner, on few links.
    const isBusy = style === 'burst' || style === 'long';
    const size = style === 'cascade' ? Math.max(drawn, other) : isBusy ? Math.min(drawn, Math.max(2, other)) : drawn;
    return { kind: 'seeded', stage, style, size, seed: random.uint32(), ...workload };
  };
}

/** Later stages are likelier, because each repeats the earlier faults. */
function stageFor(random: Random, style: Style, stages: readonly FolderStage[]): number {
  const [wanted, chance] = favouriteStages[style] ?? ['', 0];
  const favourite = wanted === 'last' ? stages.length - 1 : stages.findIndex(({ id }) => id === wanted);
  if (favourite >= 0 && random.chance(chance)) return favourite;
  return weighted(random, range(stages.length), (stage) => stage + 1);
}

function weighted<Item>(random: Random, items: readonly Item[], weight: (item: Item) => number): Item {
  let left = random.fraction() * items.reduce((sum, item) => sum + weight(item), 0);
  return items.find((item) => (left -= weight(item)) < 0) ?? items[0]!;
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
