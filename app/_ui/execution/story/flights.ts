/** Finds the messages that are in flight after an event. */
import { wordsOf } from '#content/find-words.ts';
import type { Unfolded } from '#content/words/columns.ts';
import { openSpans, type Span } from '#content/words/open-spans.ts';
import { isHeld, isUnreceived, messagesSent } from '#content/words/passages.ts';
import type { Names } from '#content/words/scene.ts';
import type { Flight } from '#content/words/tables.ts';
import { moment, type TimeUnit } from '#content/words/time.ts';
import type { Trace, TraceMessage } from '#contract/verdict/trace.ts';
import { bisect } from './bisect.ts';

/** Nobody reads more than this. */
const mostShown = 40;

interface Sending extends Span {
  /** Absent if the trace does not name the receiver. */
  message?: TraceMessage;
}

export function flightsOf(
  trace: Trace,
  names: Names,
  time: TimeUnit,
  unfolded: Unfolded,
): (index: number) => readonly Flight[] {
  const isFollowed = ({ message }: Sending) =>
    !unfolded || !message || unfolded.has(message.from) || unfolded.has(message.to);
  const outAfter = openSpans(sendingsOf(trace).filter(isFollowed), mostShown);
  return (index) =>
    outAfter(index).map(({ message, from }) => {
      const since = from === index ? 'now' : `since ${moment(trace.events[from]!.at, time)}`;
      if (!message) return { what: 'message', from: names.short(trace.events[from]!.node), to: '?', since };
      return {
        ...wordsOf(trace).inFlight(trace, message),
        from: names.short(message.from),
        to: names.short(message.to),
        since: message.arrives?.length === 0 ? `${since}, will be lost` : since,
      };
    });
}

function sendingsOf(trace: Trace): readonly Sending[] {
  const { events } = trace;
  const received = new Map<number, number>();
  events.forEach(({ kind, message }, index) => {
    if (message && (kind === 'receive' || kind === 'drop')) received.set(message.id, index);
  });
  const longest = longestFlight(trace, received);
  return events.flatMap((event, from): Sending[] =>
    isUnreceived(event)
      ? [{ from, until: events.length - 1 }]
      : messagesSent(event).map((message) => ({
          message,
          from,
          until: lastOut(trace, message, from, received, isHeld(trace, message) ? Infinity : longest),
        })),
  );
}

/**
 * The last event after which a message is in flight. It ends when it is received or reaches a node that is down. If the
 * trace has no arrival times, it ends after the longest flight in the trace.
 */
function lastOut(
  { events }: Trace,
  { arrives, id }: TraceMessage,
  from: number,
  received: ReadonlyMap<number, number>,
  longest: number,
): number {
  const arrival = received.get(id);
  if (arrival !== undefined && arrival > from) return arrival - 1;
  if (arrives?.length === 0) return from;
  const end = arrives?.at(-1) ?? events[from]!.at + longest;
  return Math.max(from, bisect(events, ({ at }) => at <= end) - 1);
}

/** Infinite if no message arrived at all, because nothing then suggests that any was lost. */
function longestFlight({ events }: Trace, received: ReadonlyMap<number, number>): number {
  let longest = -1;
  for (const event of events)
    for (const { id } of messagesSent(event)) {
      const arrival = received.get(id);
      if (arrival !== undefined) longest = Math.max(longest, events[arrival]!.at - event.at);
    }
  return longest < 0 ? Infinity : longest;
}
