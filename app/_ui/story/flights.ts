/** Which messages are under way after an event. */
import { isUnreceived, messagesSent } from '../../../content/words/messages.ts';
import { moment, type TimeUnit } from '../../../content/words/moment.ts';
import type { Names } from '../../../content/words/names.ts';
import { openSpans, type Span } from '../../../content/words/open-spans.ts';
import { inLine } from '../../../content/words/reading.ts';
import type { Flight } from '../../../content/words/state-view.ts';
import type { Trace, TraceMessage } from '../../../contract/trace.ts';

/** More than anybody reads. */
const mostShown = 40;

interface Sending extends Span {
  /** Absent where the trace does not say whom it is for. */
  message?: TraceMessage;
}

export function flightsOf(trace: Trace, names: Names, time: TimeUnit): (index: number) => readonly Flight[] {
  const outAfter = openSpans(sendingsOf(trace), mostShown);
  return (index) =>
    outAfter(index).map(({ message, from }) => {
      const since = from === index ? 'now' : `since ${moment(trace.events[from]!.at, time)}`;
      if (!message) return { what: 'message', from: names.short(trace.events[from]!.node), to: '?', since };
      return {
        what: inLine(message.type ?? 'message', 40),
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
          until: lastOut(trace, message, from, received, longest),
        })),
  );
}

/** A message is gone when it is received, when it arrives at a node that is down, and, where nobody noted when, when none was out for so long. */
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
  return Math.max(from, lastAt(events, arrives?.at(-1) ?? events[from]!.at + longest));
}

/** The last event at that time or before: they stand in its order. */
function lastAt(events: Trace['events'], at: number): number {
  let [low, high] = [0, events.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (events[middle]!.at <= at) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** Infinite where no message arrived at all: then nothing says that any was lost. */
function longestFlight({ events }: Trace, received: ReadonlyMap<number, number>): number {
  let longest = -1;
  for (const event of events)
    for (const { id } of messagesSent(event)) {
      const arrival = received.get(id);
      if (arrival !== undefined) longest = Math.max(longest, events[arrival]!.at - event.at);
    }
  return longest < 0 ? Infinity : longest;
}
