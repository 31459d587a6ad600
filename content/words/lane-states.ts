/** Each lane's latest event at a moment, and the one before it: the input for a table with a column per node. */
import { findFault } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { eventsByLane, latestUpTo, playedByJudge } from './on-lane.ts';
import type { Scene } from './scene.ts';

export type LaneState =
  | { kind: 'up'; lane: number; event: TraceEvent; earlier: TraceEvent | undefined; acted: boolean }
  /** Its memory is gone; its disk is not. */
  | { kind: 'down'; lane: number; event: TraceEvent; earlier: TraceEvent | undefined; acted: boolean }
  | { kind: 'waiting'; lane: number }
  /** The judge plays this node, so its state is unknown. */
  | { kind: 'hidden'; lane: number };

export function laneStatesOf({ trace, previous }: Scene): (index: number) => readonly LaneState[] {
  const byLane = eventsByLane(trace);
  const hidden = playedByJudge(trace);
  return (index) =>
    byLane.map((events, lane): LaneState => {
      const latest = latestUpTo(events, index);
      if (latest < 0) return { kind: hidden.has(lane) ? 'hidden' : 'waiting', lane };
      const event = trace.events[latest]!;
      const kind = findFault(event.kind)?.leaves === 'down' ? 'down' : 'up';
      return { kind, lane, event, earlier: trace.events[previous[latest]!], acted: latest === index };
    });
}

/** The cell text for a lane that has no state to show. */
export const absence = { down: 'down', waiting: 'not started', hidden: 'not shown' } as const;

export const lanesOf = ({ nodes }: Trace): number[] => Array.from({ length: nodes }, (_, lane) => lane);
