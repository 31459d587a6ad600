/** The details that only an observed execution records: when timers are due, console output, variables and lines. */
import type { Program } from '#contract/judge/judge-session.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { GlimpsedEvent } from '#grader/sim/inspector.ts';
import { glimpsesIn, isRepeatedBy } from '../world/inspecting.ts';
import { type Extent, withVariables } from '../world/variables.ts';

/** UTF-16 units of console output in one event, and in one counterexample. */
const eventUnitsMax = 2_000;
const unitsMax = 16_000;

/**
 * Adds the details from `closer` if its events are otherwise identical. A program that detects the observation can thus
 * change only its own output and variables.
 */
export function withDetails(
  trace: Trace,
  closer: Trace | undefined,
  program: Pick<Program, 'locate'>,
  extent: Extent,
): Trace {
  if (closer === undefined || !isRepeatedBy(trace, closer)) return trace;
  const events = withinBounds(closer.events.map(({ glimpse: _, ...event }: GlimpsedEvent) => event));
  return withVariables({ ...trace, events }, glimpsesIn(closer), program, extent);
}

/** The last events matter most. Once their output fills the limit, earlier output becomes an ellipsis. */
function withinBounds(events: readonly TraceEvent[]): TraceEvent[] {
  let left = unitsMax;
  return events
    .toReversed()
    .map((event) => {
      if (event.console === undefined) return event;
      const { length } = event.console;
      const console = length > eventUnitsMax + 1 ? `${event.console.slice(0, eventUnitsMax)}…` : event.console;
      left -= console.length;
      return { ...event, console: left >= 0 ? console : '…' };
    })
    .reverse();
}
