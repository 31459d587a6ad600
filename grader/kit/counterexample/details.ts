/** The details that only an observed execution records for each event: when timers are due, and console output. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

/** UTF-16 units of console output in one event, and in one counterexample. */
const eventUnitsMax = 2_000;
const unitsMax = 16_000;

/**
 * Adds the details from `closer` if its events are otherwise identical. A program that detects the observation can thus
 * change only its own output.
 */
export function withDetails(trace: Trace, closer: Trace | undefined): Trace {
  if (closer === undefined || JSON.stringify(closer.events.map(plain)) !== JSON.stringify(trace.events)) return trace;
  return { ...trace, events: withinBounds(closer.events) };
}

const plain = ({ timers: _, console: __, ...event }: TraceEvent): TraceEvent => event;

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
