/** Arranges a large cluster for reading: some nodes keep a lane of their own, and the others share one. */
import type { Trace } from '#contract/verdict/trace.ts';
import { lanesOf } from './lanes.ts';
import { partitionsOf } from './partitions.ts';
import { capitalised } from './reading.ts';
import { groupName, nodeList } from './setting.ts';

/** The lanes that are not folded. Undefined stands for all of them. */
export type Unfolded = ReadonlySet<number> | undefined;

/** One vertical line of a diagram: a node's own lane, or the lanes that are folded into it. */
export interface Column {
  lanes: readonly number[];
  isFold: boolean;
}

/** More sides than this would need too many folds. */
const sidesMost = 3;

/** The lanes that belong together, and so may share a fold: each group, or else each side of the last partition. */
export function foldableTogether(trace: Trace): (readonly number[])[] {
  if (trace.groups) return [...Map.groupBy(lanesOf(trace), (lane) => groupName(trace, lane)).values()];
  const partition = partitionsOf(trace).findLast(({ sides }) => sides.length > 1 && sides.length <= sidesMost);
  return [...(partition?.sides ?? [lanesOf(trace)])];
}

/** From left to right. A fold follows the lanes that belong with it. */
export const foldedColumns = (trace: Trace, unfolded: ReadonlySet<number>): Column[] =>
  foldableTogether(trace).flatMap((together) => {
    const folded = together.filter((lane) => !unfolded.has(lane));
    return [
      ...together.filter((lane) => unfolded.has(lane)).map((lane) => ({ lanes: [lane], isFold: false })),
      ...(folded.length > 0 ? [{ lanes: folded, isFold: true }] : []),
    ];
  });

/**
 * The events that folding hides. An event on a folded lane stays if it is cited or sends to an unfolded lane. So does
 * the first in each fold that receives from an unfolded lane's event: one arrow then stands for a whole broadcast.
 */
export function hiddenEvents(trace: Trace, unfolded: Unfolded, cited: ReadonlySet<number>): Set<number> {
  const hidden = new Set<number>();
  if (!unfolded) return hidden;
  const columns = foldedColumns(trace, unfolded);
  /** By message id: the folds that its sending event has reached. */
  const reachedBy = new Map<number, Set<Column | undefined>>();
  trace.events.forEach(({ node, message, sent = [] }, index) => {
    if (unfolded.has(node)) {
      const reached = new Set<Column | undefined>();
      for (const { id } of sent) reachedBy.set(id, reached);
      return;
    }
    const fold = columns.find(({ lanes }) => lanes.includes(node));
    const reached = message && reachedBy.get(message.id);
    const isFirst = reached !== undefined && !reached.has(fold);
    reached?.add(fold);
    if (!isFirst && !cited.has(index) && !sent.some(({ to }) => unfolded.has(to))) hidden.add(index);
  });
  return hidden;
}

/** "Nodes 0–4 and 6–24 are folded."; empty if none is. */
export function foldedInWords(trace: Trace, unfolded: Unfolded): string {
  const folded = lanesOf(trace).filter((lane) => unfolded?.has(lane) === false);
  if (folded.length === 0) return '';
  return `${capitalised(nodeList(trace, folded))} ${folded.length === 1 ? 'is' : 'are'} folded.`;
}
