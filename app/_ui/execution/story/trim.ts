/**
 * Trims an execution to what explains the violation. If its kata asks for it, this drops the events after the
 * violation, and timers that show no effect, as in a node that polls its clock.
 */
import { wordsOf } from '#content/find-words.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { omittedAmong } from '#contract/verdict/omitted.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Shown } from './execution.ts';

export interface Told extends Pick<Shown, 'trace' | 'causes' | 'cited' | 'violatedAt'> {
  /** Messages that arrive only after its last event. */
  arrivesLater: ReadonlySet<number>;
  /** Counts of the dropped events: those `after` the violation, and the `idle` timers before it. */
  after: number;
  idle: number;
}

/** Returns the trimmed trace, with `causes` and `violatedAt` renumbered to match. */
export function upToTheBreak({ trace, causes, cited, violatedAt }: Shown): Told {
  const { events } = trace;
  const last = wordsOf(trace).endsAtViolation ? Math.min(violatedAt ?? Infinity, events.length - 1) : events.length - 1;
  const matters = new Set([...causes, violatedAt, last]);
  const idle = idleTimers(trace);
  const kept = events.flatMap((_, index) => (index <= last && (matters.has(index) || !idle.has(index)) ? [index] : []));
  const places = new Map(kept.map((index, place) => [index, place]));
  const rest = events.slice(last + 1);
  return {
    trace: only(trace, kept),
    cited,
    causes: causes.map((index) => places.get(index) ?? -1),
    violatedAt: places.get(violatedAt ?? -1) ?? violatedAt,
    arrivesLater: new Set(rest.flatMap(({ kind, message }) => (kind === 'receive' && message ? [message.id] : []))),
    after: rest.length,
    idle: last + 1 - kept.length,
  };
}

function only({ omitted, ...trace }: Trace, kept: readonly number[]): Trace {
  return { ...trace, events: kept.map((index) => trace.events[index]!), ...omittedAmong({ omitted }, kept) };
}

/** The timers that sent nothing and left the contract's fields unchanged. Empty unless the kata hides them. */
function idleTimers(trace: Trace): ReadonlySet<number> {
  const idle = new Set<number>();
  if (!wordsOf(trace).hidesIdleTimers) return idle;
  const before = new Map<number, string>();
  trace.events.forEach((event, index) => {
    const now = standing(event);
    if (event.kind === 'timer' && !event.sent?.length && before.get(event.node) === now) idle.add(index);
    before.set(event.node, now);
  });
  return idle;
}

const standing = ({ state, ledger }: TraceEvent): string => JSON.stringify([state, ledger]);

/** "3 silent timers and 2 events after the rule broke" */
export function leftOut(idle: number, after: number): string {
  const timers = idle > 0 ? [counted(idle, 'silent timer')] : [];
  const later = after > 0 ? [`${idle > 0 ? counted(after, 'event') : grouped(after)} after the rule broke`] : [];
  return [...timers, ...later].join(' and ');
}
