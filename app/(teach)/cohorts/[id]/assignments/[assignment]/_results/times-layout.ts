/**
 * Places the dots of "Time to pass": one per learner, none overlapping. Pure. Units are px, and time runs left to
 * right.
 */
import { minuteMs } from '#contract/time-units.ts';
import type { Times } from '#server/summaries/results/times.ts';

export const strip = { width: 384, left: 8, right: 360, rowHeight: 64, top: 4, axisHeight: 22 } as const;

interface StripLayout {
  /** A path with a zero-length line per dot, which a round cap makes visible. */
  dots: string;
  limitX: number;
  /** Null if nobody has passed. */
  medianX: number | null;
  /** The same for every dot. */
  radius: number;
  ticks: readonly { x: number; minutes: number }[];
  height: number;
}

const tickMinutes = 15;
/** Largest first. The smallest is still visible, and the strip grows to fit any number of dots. */
const radii = [2.9, 2.2, 1.6, 1.1, 0.8];
const gapPx = 0.4;
const marginPx = 4;

export function layoutTimes({ limitMs, timesMs, medianMs }: Times): StripLayout {
  const longestMs = Math.max(tickMinutes * minuteMs, limitMs, ...timesMs);
  const spanMinutes = Math.ceil(longestMs / minuteMs / tickMinutes) * tickMinutes;
  const toX = (ms: number) => strip.left + ((strip.right - strip.left) * ms) / (spanMinutes * minuteMs);
  const highest = (radius: number) => Math.max(0, ...stacks(timesMs.map(toX), radius).map(({ dots }) => dots));
  const heightWith = (radius: number) => highest(radius) * (2 * radius + gapPx);
  const radius = radii.find((each) => heightWith(each) <= strip.rowHeight - marginPx) ?? radii.at(-1)!;
  const rowHeight = Math.max(strip.rowHeight, heightWith(radius) + marginPx);
  const y = strip.top + rowHeight / 2;
  const ticks = Array.from({ length: spanMinutes / tickMinutes + 1 }, (_, index) => index * tickMinutes);
  const every = Math.ceil(ticks.length / 6);
  return {
    dots: stacks(timesMs.map(toX), radius)
      .flatMap(({ x, dots }) => offsets(dots, 2 * radius + gapPx).map((by) => `M${round(x)} ${round(y + by)}h0`))
      .join(''),
    limitX: round(toX(limitMs)),
    medianX: medianMs === null ? null : round(toX(medianMs)),
    radius,
    ticks: ticks
      .filter((_, index) => index % every === 0)
      .map((minutes) => ({ minutes, x: round(toX(minutes * minuteMs)) })),
    height: round(strip.top + rowHeight + strip.axisHeight),
  };
}

/** Stacks dots that would otherwise touch. Each stays within half its width of its time. */
function stacks(xs: readonly number[], radius: number): { x: number; dots: number }[] {
  const width = 2 * radius + gapPx;
  const columns = Map.groupBy(xs, (x) => Math.round(x / width));
  return [...columns].map(([column, { length }]) => ({ x: column * width, dots: length }));
}

/** Centres a stack: offsets are 0, or ±½, or −1, 0 and 1 dot heights, and so on. */
const offsets = (dots: number, height: number): number[] =>
  Array.from({ length: dots }, (_, index) => (index - (dots - 1) / 2) * height);

const round = (value: number) => Math.round(value * 10) / 10;
