/** What the words of one event may need to know of the rest of the trace. Made once per trace. */
import type { Trace, TraceEvent } from '../../../contract/trace.ts';
import { type Names, namesOf } from './names.ts';
import { previousOnLane } from './on-lane.ts';

/** What the verdict says of the trace: where the rule broke, and the events that its sentence cites. */
export interface Cited {
  violatedAt?: number;
  causes?: readonly number[];
  /** The broken rule's id, such as `single-leader-per-term`: with it, the words at the violation say what is wrong there. */
  rule?: string;
}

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

export const sceneOf = (trace: Trace, { violatedAt, causes = [], rule }: Cited): Scene => ({
  trace,
  names: namesOf(trace),
  previous: previousOnLane(trace),
  causes,
  cited: new Set(violatedAt === undefined ? causes : [...causes, violatedAt]),
  rule,
});

/** The event before this one on the same lane; undefined for the first. */
export const before = ({ trace, previous }: Scene, index: number): TraceEvent | undefined =>
  trace.events[previous[index]!];
