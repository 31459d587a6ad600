/** Lays out each partition as a band between the lanes that it divides, for its duration, labelled with who is cut off. */
import { wordsOf } from '#content/find-words.ts';
import { type Partition, partitionInWords, partitionsOf } from '#content/words/partitions.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { namesOf } from '#ui/execution/story/names.ts';
import type { Box } from './geometry.ts';
import type { TimeScale } from './time-scale.ts';

export interface CutBand extends Box {
  /** Where the link is cut. */
  edge: number;
  /** "node 0 cut off". */
  text: string;
  /** The first event that it divides. */
  since: number;
}

/** A band's minimum height and its distance from its lanes, in pixels. */
const leastHeight = 10;
const off = 7;

export function layoutCuts(trace: Trace, xs: readonly number[], scale: TimeScale, bottom: number): CutBand[] {
  const columns = [...new Set(xs)].toSorted((a, b) => a - b);
  const places = xs.map((x) => columns.indexOf(x));
  const bands = new Map<number, CutBand[]>();
  for (const { partition, text } of labelledPartitions(trace)) {
    const { since, until } = partition;
    const y1 = Math.min(bottom - leastHeight, scale.at(since));
    const y2 = Math.min(bottom, Math.max(y1 + leastHeight, until === undefined ? bottom : scale.at(until)));
    for (const gap of gapsOf(partition, places)) {
      const x1 = columns[gap]! + off;
      const x2 = columns[gap + 1]! - off;
      const there = bands.get(gap) ?? [];
      bands.set(gap, there);
      const last = there.at(-1);
      // If another link changed but the sides stayed the same, the band continues.
      if (last?.text === text && last.y2 >= y1 - 1) last.y2 = Math.max(last.y2, y2);
      else
        there.push({
          x1,
          x2,
          y1: Math.max(y1, last?.y2 ?? y1),
          y2,
          edge: (x1 + x2) / 2,
          text,
          since: scale.next(since),
        });
    }
  }
  return [...bands.values()].flat();
}

/** If all lanes talk to one hub, each is cut off on its own, and its band lies beside it. */
function labelledPartitions(trace: Trace): { partition: Partition; text: string }[] {
  const hub = wordsOf(trace).diagram.hub(trace);
  if (hub < 0)
    return partitionsOf(trace).map((partition) => ({ partition, text: partitionInWords(namesOf(trace), partition) }));
  const byNode = Map.groupBy(trace.cuts ?? [], ({ from, to }) => (from === hub ? to : from));
  return [...byNode].flatMap(([node, cuts]) =>
    partitionsOf({ ...trace, cuts }).map((partition) => {
      const first = partition.cuts[0]!;
      const text = partition.cuts.length > 1 ? 'cut off' : first.from === node ? 'calls lost' : 'answers lost';
      return { partition: { ...partition, cuts: [{ ...first, from: node, to: hub }] }, text };
    }),
  );
}

/**
 * The gaps between neighbouring lanes that a cut divides. If no cut is between neighbours, the gap beside each sender,
 * towards its receiver.
 */
function gapsOf({ cuts }: Partition, places: readonly number[]): readonly number[] {
  const gaps = new Set<number>();
  const beside = new Set<number>();
  for (const { from, to } of cuts) {
    const start = places[from] ?? -1;
    const goal = places[to] ?? -1;
    if (start < 0 || goal < 0 || start === goal) continue;
    const gap = goal > start ? start : start - 1;
    beside.add(gap);
    if (Math.abs(goal - start) === 1) gaps.add(gap);
  }
  return [...(gaps.size > 0 ? gaps : beside)];
}
