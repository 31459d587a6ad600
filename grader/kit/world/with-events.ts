import { omittedAmong } from '#contract/verdict/omitted.ts';
import type { Span, Trace, TraceEvent } from '#contract/verdict/trace.ts';

/** The trace with only the given events, which must be in order, and the cuts and spans that overlap their time. */
export function withEvents(trace: Trace, events: TraceEvent[]): Trace {
  const { cuts, spans = [], ...rest } = trace;
  const first = events[0]?.at ?? 0;
  const last = events.at(-1)?.at ?? 0;
  const within = cuts
    ?.filter(({ since, until }) => since <= last && (until ?? Infinity) >= first)
    .map(({ until, ...cut }) => (until === undefined || until > last ? cut : { ...cut, until }));
  const held = spans.filter(({ since, end }) => since <= last && (end?.at ?? Infinity) >= first);
  return {
    ...rest,
    events,
    ...(within && within.length > 0 ? { cuts: within } : {}),
    ...(held.length > 0 ? { spans: held.map((span) => spanUpTo(span, last)) } : {}),
  };
}

function spanUpTo({ end, renewed, safe, ...span }: Span, last: number): Span {
  return {
    ...span,
    renewed: renewed.filter((at) => at <= last),
    safe: safe
      .filter(({ since }) => since <= last)
      .map(({ since, until = Infinity }) => (until > last ? { since } : { since, until })),
    ...(end && end.at <= last ? { end } : {}),
  };
}

/** Like `withEvents`, by index. `missed` lists events omitted for lack of room, which the reader must be told about. */
export function partOf(trace: Trace, kept: readonly number[], missed: readonly number[] = []): Trace {
  const events = kept.map((event) => trace.events[event]!);
  const { omitted: _, ...part } = withEvents(trace, events);
  return { ...part, ...omittedAmong(trace, kept, missed) };
}
