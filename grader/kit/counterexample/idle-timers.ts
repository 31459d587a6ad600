/** Removes noise from a trace: timers that fired and changed nothing, such as polling a clock every 10 ms. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

/** Indices of all events but idle timers. The last event always stays. */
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
