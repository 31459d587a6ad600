import { omittedAmong } from '../../contract/omitted.ts';
import type { Trace, TraceEvent } from '../../contract/trace.ts';

/** The trace with only the given events, which must be in order, and the cuts that overlap their time. */
export function withEvents(trace: Trace, events: TraceEvent[]): Trace {
  const { cuts, ...rest } = trace;
  const first = events[0]?.at ?? 0;
  const last = events.at(-1)?.at ?? 0;
  const within = cuts
    ?.filter(({ since, until }) => since <= last && (until ?? Infinity) >= first)
    .map(({ until, ...cut }) => (until === undefined || until > last ? cut : { ...cut, until }));
  return { ...rest, events, ...(within && within.length > 0 ? { cuts: within } : {}) };
}

/** Like `withEvents`, by index. `missed` lists events omitted for lack of room, which the reader must be told about. */
export function partOf(trace: Trace, kept: readonly number[], missed: readonly number[] = []): Trace {
  const events = kept.map((event) => trace.events[event]!);
  const { omitted: _, ...part } = withEvents(trace, events);
  return { ...part, ...omittedAmong(trace, kept, missed) };
}
