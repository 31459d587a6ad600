/** Leaves out of a trace what nobody need follow: timers that ran out and changed nothing, such as a clock that is looked at every 10 ms. */
import type { Trace, TraceEvent } from '../../contract/trace.ts';

/** Indices of the other events. The last event stays, whatever it did. */
export function withoutIdleTimers({ events }: Trace): number[] {
  const before = new Map<number, string>();
  return events.flatMap((event, index) => {
    const state = stateOf(event);
    const idle = event.kind === 'timer' && !event.sent?.length && before.get(event.node) === state;
    before.set(event.node, state);
    return !idle || index === events.length - 1 ? [index] : [];
  });
}

const stateOf = ({ state, ledger }: TraceEvent): string => JSON.stringify([state, ledger]);
