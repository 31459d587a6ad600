/** Pure functions that find where a step leads. Lines are the list's lines, and events are indices into the trace. */
import { wordsOf } from '#content/find-words.ts';
import { messagesSent } from '#content/words/passages.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { bisect } from '#ui/execution/story/bisect.ts';
import type { Line } from '#ui/execution/story/fold.ts';

/** A line's current event. For a fold, that is its last. */
export const eventOf = (line: Line): number => (line.kind === 'event' ? line.index : line.last);

/** The index of the line that shows an event, or else of the nearest line before it; −1 if there is none. */
export const placeOf = (lines: readonly Line[], event: number): number =>
  bisect(lines, (line) => (line.kind === 'event' ? line.index : line.first) <= event) - 1;

/** Whether an event has a line, alone or with others. */
export function isShown(lines: readonly Line[], event: number): boolean {
  const line = lines[placeOf(lines, event)];
  return line !== undefined && event <= eventOf(line);
}

/**
 * The next shown event on the same lane, in the direction `by`; null if there is none. With `byCaller`, a call counts
 * as its caller's.
 */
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

/** The next event that involves a message which this event sent or received; null if there is none. */
export function nextOfMessage({ events }: Trace, from: number): number | null {
  const event = events[from];
  if (!event) return null;
  const own = new Set([...messagesSent(event), ...(event.message ? [event.message] : [])].map(({ id }) => id));
  const next = events.findIndex(({ message }, index) => index > from && message !== undefined && own.has(message.id));
  return next === -1 ? null : next;
}

/** A lane's latest event at a moment, or its first after it; null if it has none. */
export function latestOnLane({ events }: Trace, lane: number, moment: number): number | null {
  const latest = events.findLastIndex(({ node }, index) => node === lane && index <= moment);
  const found = latest === -1 ? events.findIndex(({ node }) => node === lane) : latest;
  return found === -1 ? null : found;
}

/** The lane that a digit key selects: the node with that id, or else the lane at that index. */
export function laneOfDigit({ ids, nodes }: Trace, digit: number): number | null {
  const named = ids?.indexOf(digit) ?? -1;
  if (named !== -1) return named;
  return digit < nodes ? digit : null;
}
