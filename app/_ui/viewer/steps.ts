/** Where a step leads. Pure: lines are those of the list, events are indices into the trace. */
import { wordsOf } from '../../../content/words/lookup.ts';
import { messagesSent } from '../../../content/words/messages.ts';
import type { Trace } from '../../../contract/trace.ts';
import type { Line } from '../story/lines.ts';

/** The event at which one stands on a line: what folds has passed. */
export const eventOf = (line: Line): number => (line.kind === 'event' ? line.index : line.last);

/** The line that shows an event; between two lines, or behind them, the one before it; −1 before them all. */
export function placeOf(lines: readonly Line[], event: number): number {
  let [low, high] = [0, lines.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const line = lines[middle]!;
    if ((line.kind === 'event' ? line.index : line.first) <= event) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** Whether an event has a line, alone or with others. */
export function isShown(lines: readonly Line[], event: number): boolean {
  const line = lines[placeOf(lines, event)];
  return line !== undefined && event <= eventOf(line);
}

/** The next event of the same lane that is shown, `by` 1 or −1 lines away; null where there is none. `byCaller`: a call counts for its request. */
export function alongLane(
  trace: Trace,
  lines: readonly Line[],
  from: number,
  by: 1 | -1,
  byCaller = false,
): number | null {
  const laneOf = (index: number) => {
    const { node, message } = trace.events[index] ?? {};
    return byCaller && message && wordsOf(trace).calls?.isCall(trace, message) ? message.from : node;
  };
  const lane = laneOf(from);
  const start = placeOf(lines, from) + (by === 1 || isShown(lines, from) ? by : 0);
  for (let place = start; lines[place]; place += by) {
    const event = eventOf(lines[place]!);
    if (laneOf(event) === lane) return event;
  }
  return null;
}

/** What becomes of the message that an event received, or of what it sent: the next event that has to do with it; null where there is none. */
export function nextOfMessage({ events }: Trace, from: number): number | null {
  const event = events[from];
  if (!event) return null;
  const own = new Set([...messagesSent(event), ...(event.message ? [event.message] : [])].map(({ id }) => id));
  const next = events.findIndex(({ message }, index) => index > from && message !== undefined && own.has(message.id));
  return next === -1 ? null : next;
}

/** A lane's latest event at a moment, or its first after it; null where it has none. */
export function latestOnLane({ events }: Trace, lane: number, moment: number): number | null {
  const latest = events.findLastIndex(({ node }, index) => node === lane && index <= moment);
  const found = latest === -1 ? events.findIndex(({ node }) => node === lane) : latest;
  return found === -1 ? null : found;
}

/** The lane that a digit picks: the node of this name, else the lane at this place. */
export function laneOfDigit({ ids, nodes }: Trace, digit: number): number | null {
  const named = ids?.indexOf(digit) ?? -1;
  if (named !== -1) return named;
  return digit < nodes ? digit : null;
}
