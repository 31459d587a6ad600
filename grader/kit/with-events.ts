import { omittedAmong } from '../../contract/omitted.ts';
import type { Trace, TraceEvent } from '../../contract/trace.ts';

/** The trace with some of its events alone, in their order; of its cuts, what overlaps their time. */
export function withEvents(trace: Trace, events: TraceEvent[]): Trace {
  const { cuts, ...rest } = trace;
  const first = events[0]?.at ?? 0;
  const last = events.at(-1)?.at ?? 0;
  const within = cuts
    ?.filter(({ since, until }) => since <= last && (until ?? Infinity) >= first)
    .map(({ until, ...cut }) => (until === undefined || until > last ? cut : { ...cut, until }));
  return { ...rest, events, ...(within && within.length > 0 ? { cuts: within } : {}) };
}

/** The same by index. `missed`: those of the others that a reader has to know of, as they were left out for want of room. */
export function partOf(trace: Trace, kept: readonly number[], missed: readonly number[] = []): Trace {
  const events = kept.map((event) => trace.events[event]!);
  const { omitted: _, ...part } = withEvents(trace, events);
  return { ...part, ...omittedAmong(trace, kept, missed) };
}
