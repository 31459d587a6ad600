/** What an event's words may need to know about the rest of the trace. Built once per trace. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Names } from './names.ts';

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
}

/** The event before this one on the same lane; undefined for the first. */
export const before = ({ trace, previous }: Scene, index: number): TraceEvent | undefined =>
  trace.events[previous[index]!];
