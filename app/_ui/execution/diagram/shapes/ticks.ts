/**
 * The time axis: round moments, close enough together to estimate any other. After a long gap, such as a day in which a
 * key expires, a stretch starts with its moment in full and counts on from there.
 */
import { wordsOf } from '#content/find-words.ts';
import { duration } from '#content/words/time.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Box, Segment } from './geometry.ts';
import type { Direction } from './sizes.ts';
import { textWidth } from './text-width.ts';
import type { TimeScale } from './time-scale.ts';

/** A moment on the axis. */
export interface Tick {
  y: number;
  text: string;
}

/** The preferred and the minimum distance between two ticks, in pixels. */
const wished = 56;
const least = 20;
/** Pixels between a hairline and a label. */
const clearance = 3;
/** Moments below this appear in milliseconds. */
const inFull = 10_000;

/** Whether the kata counts in durations, so that late moments appear in seconds, minutes and hours. */
export const spansHours = (trace: Trace): boolean => wordsOf(trace).time === 'durations';

/** `cited` lists the events whose moments the sentence names. The axis names them too. */
export function ticksOf(
  trace: Trace,
  scale: TimeScale,
  cited: readonly number[],
  direction: Direction,
  folded: ReadonlyMap<number, string> = new Map(),
): Tick[] {
  // In a horizontal diagram, ticks sit side by side and need their width.
  const isApart = (one: Tick, other: Tick) =>
    Math.abs(one.y - other.y) >=
    (direction === 'down' ? least : Math.max(least, textWidth(one.text + other.text, 11) / 2 + 8));
  const { events } = trace;
  const isLong = spansHours(trace);
  const named: Tick[] = [];
  for (const index of cited.filter((one) => one in events).sort((one, other) => one - other)) {
    const { at } = events[index]!;
    const y = scale.ys[index]!;
    const last = named.at(-1);
    const text = onTheAxis(trace, at) + wordsOf(trace).turnLetter(trace, index);
    const isFree = !last || (isApart({ y, text }, last) && text !== last.text);
    if (isFree && !(isLong && at >= inFull)) named.push({ y, text });
  }
  const ticks: Tick[] = [];
  const put = (y: number, text: string) => {
    if (
      [ticks.at(-1), ...named].every((other) => !other || isApart({ y, text }, other)) &&
      !named.some((other) => other.text === text)
    )
      ticks.push({ y, text });
  };
  const ends = [...scale.breaks.map(({ next }) => next), events.length].filter((next) => next > 0);
  let first = 0;
  for (const end of ends) {
    // A fold takes no room, so the axis resumes after it.
    while (first < end && folded.has(first)) first++;
    if (first === end) continue;
    const from = events[first]!.at;
    const to = events[end - 1]!.at;
    const y1 = scale.ys[first]!;
    const y2 = scale.ys[end - 1]!;
    const before = ticks.length;
    const zero = isLong && from >= inFull ? originOf(trace, from) : 0;
    if (zero === from && zero > 0) put(y1, onTheAxis(trace, from));
    if (to > from && y2 > y1) {
      const step = roundStep(((to - from) * wished) / (y2 - y1));
      for (let n = Math.max(zero > 0 ? 1 : 0, Math.ceil((from - zero) / step)); zero + n * step <= to; n++)
        put(scale.at(zero + n * step), zero > 0 ? `+${n * step}` : onTheAxis(trace, n * step));
    }
    if (ticks.length === before) put(y1, from > zero && zero > 0 ? `+${short(from - zero)}` : onTheAxis(trace, from));
    first = end;
  }
  return [...ticks, ...named].sort((a, b) => a.y - b.y);
}

/** A tick's hairline from `x1` to `x2`, in pieces that stop short of the labels in its way. */
export function hairlineOf({ y }: Tick, x1: number, x2: number, labels: readonly Box[]): Segment[] {
  const inTheWay = labels.filter((label) => label.y1 <= y && y <= label.y2).sort((a, b) => a.x1 - b.x1);
  const starts = [x1, ...inTheWay.map((label) => label.x2 + clearance)];
  const ends = [...inTheWay.map((label) => label.x1 - clearance), x2];
  return starts.flatMap((x, piece) => (x < ends[piece]! ? [{ from: { x, y }, to: { x: ends[piece]!, y } }] : []));
}

/** 1, 2 or 5 times a power of ten, and at least 1. */
function roundStep(atLeast: number): number {
  const power = 10 ** Math.floor(Math.log10(atLeast));
  return Math.max(1, [1, 2, 5, 10].find((step) => step * power >= atLeast)! * power);
}

/** "168", "168.4". If the trace spans hours, moments from ten seconds on appear as in sentences: "2 min 30 s". */
export const onTheAxis = (trace: Trace, at: number): string =>
  spansHours(trace) && at >= inFull ? duration(at) : short(at);

/**
 * The same for one event. Soon after a late start, which the axis shows in full, it counts on from there: "+152 ms".
 */
export function eventOnTheAxis(trace: Trace, index: number): string {
  const { at } = trace.events[index]!;
  const origin = spansHours(trace) && at >= inFull ? originOf(trace, at) : at;
  return onTheAxis(trace, origin) === onTheAxis(trace, at) && at > origin
    ? `+${short(at - origin)} ms`
    : onTheAxis(trace, at) + wordsOf(trace).turnLetter(trace, index);
}

const short = (ms: number): string => String(Math.round(ms * 10) / 10);

/** The moment that a late one counts from: the first event after the latest long gap, or else the moment itself. */
function originOf({ events }: Trace, at: number): number {
  let origin = 0;
  let latest = 0;
  for (const event of events) {
    if (event.at > at) break;
    if (event.at - latest >= inFull) origin = event.at;
    latest = event.at;
  }
  return origin > 0 && at - origin < inFull ? origin : at;
}
