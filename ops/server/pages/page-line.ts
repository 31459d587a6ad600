/**
 * Lets a page process work on a few requests at a time. If it began them all, a rush would finish together at its end,
 * nobody could go first, and the collector would copy every half-rendered page again and again.
 */
import { performance as nodePerformance } from 'node:perf_hooks';

/** Enough to keep one thread busy while some wait for the database. */
export const placesMax = 4;
export const lookEveryMs = 25;
/** An export must not hold up the pages behind it. */
export const holdMsMax = 1000;
/** After this many have gone first, one of the others does, so that latecomers still get to their exam. */
export const firstInARowMax = 3;
/** Below this share of its time at work, the process is only waiting: for a lock, an upload or a slow reader. */
const busyShareMin = 0.2;

/** Returns the function to call once the request is over, whether it has begun or not. */
export type JoinLine = (begin: () => void, goesFirst: boolean) => () => void;

/** Returns a function that says how much of the time since then the event loop has worked, from 0 to 1. */
function watchEventLoop(): () => number {
  const before = nodePerformance.eventLoopUtilization();
  return () => nodePerformance.eventLoopUtilization(before).utilization;
}

export function createPageLine(watch = watchEventLoop): JoinLine {
  const first = new Set<() => void>();
  const others = new Set<() => void>();
  /** With the moment at which each began. */
  const places = new Map<() => void, number>();
  let looking: NodeJS.Timeout | undefined;
  let firstInARow = 0;

  function admit(): void {
    while (first.size + others.size > 0) {
      if (places.size >= placesMax) return lookSoon();
      const isOthersTurn = others.size > 0 && (first.size === 0 || firstInARow >= firstInARowMax);
      firstInARow = isOthersTurn ? 0 : firstInARow + 1;
      const line = isOthersTurn ? others : first;
      const begin = line.values().next().value!;
      line.delete(begin);
      places.set(begin, performance.now());
      begin();
    }
  }

  /** A request that loses its place goes on, but no longer keeps another waiting. */
  function lookSoon(): void {
    if (looking !== undefined) return;
    const busyShare = watch();
    looking = setTimeout(() => {
      looking = undefined;
      if (busyShare() < busyShareMin) places.clear();
      for (const [begin, since] of places) if (performance.now() - since >= holdMsMax) places.delete(begin);
      admit();
    }, lookEveryMs);
  }

  return (begin, goesFirst) => {
    const line = goesFirst ? first : others;
    line.add(begin);
    admit();
    return () => {
      line.delete(begin);
      if (places.delete(begin)) admit();
    };
  };
}
