/**
 * What an event's words may need to know about the rest of the trace, such as its lanes' names. Built once per trace.
 */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

export interface Scene {
  trace: Trace;
  names: Names;
  /** For each event, the index of the previous one on its lane; −1 for a lane's first. */
  previous: Int32Array;
  /** The events that the verdict's sentence cites, in its order. */
  causes: readonly number[];
  cited: ReadonlySet<number>;
  /** The broken rule's id, if there is one. */
  rule?: string;
  unfolded?: ReadonlySet<number> | undefined;
}

/** The event before this one on the same lane; undefined for the first. */
export const before = ({ trace, previous }: Scene, index: number): TraceEvent | undefined =>
  trace.events[previous[index]!];

export interface Names {
  /** What one lane is: "Node". */
  noun: string;
  /** At the head of a column and the beginning of a sentence: "Node 26", "Request A". */
  head(lane: number): string;
  /** Within a sentence: "node 26", "request A", "the store". */
  inText(lane: number): string;
  /** Without the noun: "26", "A", "Store". */
  short(lane: number): string;
  /** For a narrow column head: "N26", "A", "Store". */
  abbreviated(lane: number): string;
  /** The node's id, or the lane's index if the trace has no ids. */
  id(lane: number): number;
}
