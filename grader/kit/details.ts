/** What only an execution under observation tells of each event: when timers are due, and what was printed. */
import type { Trace, TraceEvent } from '../../contract/trace.ts';

/** UTF-16 units of console output in one event, and in one counterexample. */
const eventUnitsMax = 2_000;
const unitsMax = 16_000;

/** The trace with the details of another, if that is the same event for event. A guest that knew itself observed could add nothing but its own words. */
export function withDetails(trace: Trace, closer: Trace | undefined): Trace {
  if (closer === undefined || JSON.stringify(closer.events.map(plain)) !== JSON.stringify(trace.events)) return trace;
  return { ...trace, events: withinBounds(closer.events) };
}

const plain = ({ timers: _, console: __, ...event }: TraceEvent): TraceEvent => event;

/** The last events matter most: what was printed before those that fill the bounds is an ellipsis. */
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
