/** Combines the cuts of single links into partitions: which nodes could not reach one another, and when. */
import type { Cut, Trace } from '#contract/verdict/trace.ts';
import { inRanges } from './id-ranges.ts';
import type { Names } from './scene.ts';

/** A stretch of time in which the same links are cut. */
export interface Partition {
  since: number;
  /** Absent if it lasts to the end of the trace. */
  until?: number;
  /** Groups of nodes that still reach one another, in at least one direction. */
  sides: readonly (readonly number[])[];
  cuts: readonly Cut[];
}

export function partitionsOf({ nodes, cuts = [] }: Trace): Partition[] {
  const moments = [
    ...new Set(cuts.flatMap(({ since, until }) => (until === undefined ? [since] : [since, until]))),
  ].toSorted((a, b) => a - b);
  return moments.flatMap((since, place): Partition[] => {
    const open = cuts.filter((cut) => cut.since <= since && (cut.until === undefined || cut.until > since));
    const until = moments[place + 1];
    return open.length > 0
      ? [{ since, ...(until === undefined ? {} : { until }), sides: sidesOf(open, nodes), cuts: open }]
      : [];
  });
}

/** Groups the nodes that reach one another, directly or through others. */
export function sidesOf(cuts: readonly Cut[], nodes: number): number[][] {
  const cut = new Set(cuts.map(({ from, to }) => `${from} ${to}`));
  const isOpen = (a: number, b: number) => !cut.has(`${a} ${b}`) || !cut.has(`${b} ${a}`);
  let sides: number[][] = [];
  for (let node = 0; node < nodes; node++) {
    const joined = sides.filter((side) => side.some((other) => isOpen(node, other)));
    sides = [...sides.filter((side) => !joined.includes(side)), [...joined.flat(), node]];
  }
  return sides.map((side) => side.toSorted((a, b) => a - b)).toSorted((a, b) => a[0]! - b[0]!);
}

/**
 * Names the smaller side: "nodes 0, 1 cut off". If the nodes are still connected: "2 can’t send", "2 can’t receive",
 * "0 cut off from 2", "0 can’t reach 2".
 */
export function partitionInWords({ id: name }: Pick<Names, 'id'>, { sides, cuts }: Partition): string {
  const ids = (side: readonly number[]) => inRanges(side.map(name)).join(', ');
  if (sides.length > 2) return `groups ${sides.map((side) => `(${ids(side)})`).join(' ')}`;
  const [smaller, larger] = sides.toSorted((one, other) => one.length - other.length);
  if (smaller && larger) return `${smaller.length > 1 ? 'nodes' : 'node'} ${ids(smaller)} cut off`;
  const count = (end: 'from' | 'to', node: number) => cuts.filter((cut) => cut[end] === node).length;
  const { from, to } = cuts[0]!;
  if (cuts.length > 1 && count('from', from) === cuts.length) return `${name(from)} can’t send`;
  if (cuts.length > 1 && count('to', to) === cuts.length) return `${name(to)} can’t receive`;
  const both = cuts.length === 2 && cuts.some((other) => other.from === to && other.to === from);
  if (both) return `${name(from)} cut off from ${name(to)}`;
  return cuts.length === 1 ? `${name(from)} can’t reach ${name(to)}` : 'links cut';
}

/** The first event after each moment at which a link was cut or healed. */
export function eventsAfterCutChanges({ events, cuts = [] }: Trace): ReadonlySet<number> {
  const moments = new Set(cuts.flatMap(({ since, until = since }) => [since, until]));
  return new Set(
    [...moments].map((moment) => events.findIndex(({ at }) => at >= moment)).filter((index) => index >= 0),
  );
}
