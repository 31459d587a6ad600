/**
 * Maps moments to positions. Time runs down, in proportion as long as that is readable: events of one lane never touch,
 * a message always slopes down, and a gap of more than six typical ones is shortened and marked. An event gets more
 * room if its label needs it.
 */
import { wordsOf } from '#content/find-words.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { bisect } from '#ui/execution/story/bisect.ts';
import { gapInWords } from '#ui/execution/story/gaps.ts';
import type { Causality } from '#ui/execution/story/happened-before.ts';

export interface Break {
  y: number;
  /** What the diagram or the judge left out: "24 heartbeats". Empty if nothing happened. */
  what: string;
  /** The first event after it. */
  next: number;
}

export interface TimeScale {
  /** Pixels from the top, per event. Never decreasing. */
  ys: readonly number[];
  breaks: readonly Break[];
  /** Pixels from the top, for any moment of the trace. */
  at(moment: number): number;
  /** The first event at or after a moment, by its index. */
  next(moment: number): number;
}

export interface TimeScaleOptions {
  /** The first event's position, in pixels. */
  top: number;
  /** Pixels between two events that are a typical time apart. */
  row: number;
  /** Whether to stay strictly in proportion and skip nothing. For hand-written artwork. */
  proportional: boolean;
  /** Maps each folded event to the text of its fold. */
  folded: ReadonlyMap<number, string>;
  /** Events that take no room and leave no mark. */
  hidden: ReadonlySet<number>;
  /** Extra pixels before an event, by its index. */
  room: ReadonlyMap<number, number>;
}

const quietFrom = 6;

export function timeScale(trace: Trace, causes: Causality, options: TimeScaleOptions): TimeScale {
  const { top, row, proportional, folded, hidden, room } = options;
  const { events } = trace;
  const { turnLetter } = wordsOf(trace);
  const usual = usualGap(events.filter((_, i) => !hidden.has(i)));
  const ys: number[] = [];
  const breaks: Break[] = [];
  const lastOn = new Map<number, number>();
  const gaps = new Map(proportional ? [] : trace.omitted?.map((gap) => [gap.before, gapInWords(gap)]));
  let latest = -1;
  events.forEach((event, i) => {
    const missing = gaps.get(i);
    const before = (ys[i - 1] ?? top) + (missing === undefined ? 0 : row * 1.6);
    if (missing !== undefined) breaks.push({ y: before - row * 0.6, what: missing, next: i });
    if (hidden.has(i)) return void ys.push(before);
    const earlier = events[latest];
    const followsFold = folded.has(latest);
    latest = i;
    const gap = earlier ? Math.max(0, event.at - earlier.at) / usual : 0;
    const fold = folded.get(i);
    if (fold !== undefined) {
      const first = !followsFold || missing !== undefined;
      const y = before + (first && i > 0 ? row * 0.8 : 0) + (room.get(i) ?? 0);
      if (first) breaks.push({ y, what: fold, next: i });
      return void ys.push(y);
    }
    let y = before + stretch(gap, proportional) * row;
    if (!proportional) {
      const previous = lastOn.get(event.node);
      if (previous !== undefined) y = Math.max(y, previous + row * 0.7);
      for (const cause of causes[i] ?? []) y = Math.max(y, ys[cause]! + row * 0.5);
      // A repeat leaves below the cross of the answer that it missed.
      if (earlier && gap === 0 && missesAnswer(event, earlier)) y = Math.max(y, before + row * 0.9);
      // Events at the same height would look simultaneous.
      const isInTurn = earlier !== undefined && turnLetter(trace, i) !== '';
      if (followsFold || isInTurn) y = Math.max(y, before + row * 0.8);
      y += room.get(i) ?? 0;
      if (gap > quietFrom && !followsFold && missing === undefined)
        breaks.push({ y: (before + y) / 2, what: '', next: i });
    }
    if (causes[i]) lastOn.set(event.node, y);
    ys.push(y);
  });
  const next = (moment: number) => bisect(events, ({ at }) => at < moment);
  return { ys, breaks, next, at: (moment) => between(trace, ys, next(moment), moment, row / usual) };
}

const missesAnswer = ({ kind, node }: TraceEvent, { message, sent }: TraceEvent): boolean =>
  kind === 'timer' && message?.from === node && sent?.[0]?.arrives?.length === 0;

/** Interpolates between event `next` and the one before it. Beyond the ends, time runs at its typical rate. */
function between({ events }: Trace, ys: readonly number[], next: number, moment: number, perUnit: number): number {
  const earlier = events[next - 1];
  const later = events[next];
  if (!earlier) return (ys[0] ?? 0) - (later ? (later.at - moment) * perUnit : 0);
  if (!later) return ys[next - 1]! + (moment - earlier.at) * perUnit;
  return ys[next - 1]! + ((ys[next]! - ys[next - 1]!) * (moment - earlier.at)) / (later.at - earlier.at || 1);
}

/** The median of the non-zero gaps. */
function usualGap(events: readonly TraceEvent[]): number {
  const gaps: number[] = [];
  for (let i = 1; i < events.length; i++) {
    const gap = events[i]!.at - events[i - 1]!.at;
    if (gap > 0) gaps.push(gap);
  }
  gaps.sort((a, b) => a - b);
  return gaps[gaps.length >> 1] ?? 1;
}

/** The number of rows for a gap, which is given in typical gaps. */
function stretch(usualGaps: number, proportional: boolean): number {
  if (proportional || usualGaps === 0) return usualGaps;
  return Math.min(2.2, Math.max(0.6, usualGaps));
}
