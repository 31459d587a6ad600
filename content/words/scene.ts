/** What the words of one event may need to know of the rest of the trace. Made once per trace. */
import type { Trace, TraceEvent } from '../../contract/trace.ts';
import type { Names } from './names.ts';

export interface Scene {
  trace: Trace;
  names: Names;
  /** For each event the one before it on the same lane; −1 for the first. */
  previous: Int32Array;
  /** Events that the verdict's sentence is about, in its order. */
  causes: readonly number[];
  cited: ReadonlySet<number>;
  /** The broken rule's id, where one is. */
  rule?: string;
}

/** The event before this one on the same lane; undefined for the first. */
export const before = ({ trace, previous }: Scene, index: number): TraceEvent | undefined =>
  trace.events[previous[index]!];
