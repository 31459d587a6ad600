/** Which events a counterexample shows of an execution that has more than a verdict may hold, as a handler has that tries again for ever. */
import type { TraceEvent } from '../../contract/trace.ts';

/** Of the end, where the rule was broken. */
const lastShown = 1_000;
/** Of what came before, on each lane. */
const turnsShown = 20;
/** Fewer are sooner shown than said to be missing. */
const leastMissed = 4;

export interface Bounded {
  /** Indices, in order. */
  kept: readonly number[];
  /** What else a reader would look for before the last of them. */
  missed: readonly number[];
}

/**
 * Of `told`, indices: up to the last that is cited the last events, whatever is cited, and the few without which nobody could say how
 * things stood when they began, such as who had voted and what had been charged.
 */
export function withinBounds(
  events: readonly TraceEvent[],
  told: readonly number[],
  cited: readonly number[],
): Bounded {
  if (told.length <= lastShown) return { kept: told, missed: [] };
  const broken = Math.max(...cited);
  const led = told.filter((event) => event <= broken);
  const early = led.slice(0, -lastShown);
  const wanted = new Set([...cited, ...turnsOf(events, early)]);
  const kept: number[] = [];
  const missed: number[] = [];
  let gap: number[] = [];
  for (const event of [...early, led.at(-lastShown)!]) {
    const ends = wanted.has(event) || event === led.at(-lastShown);
    if (!ends) gap.push(event);
    else {
      (gap.length < leastMissed ? kept : missed).push(...gap);
      kept.push(event);
      gap = [];
    }
  }
  return { kept: [...kept, ...led.slice(1 - lastShown)], missed };
}

/** On each lane the last event, and the latest after which it stood as it never had before. */
function turnsOf(events: readonly TraceEvent[], early: readonly number[]): number[] {
  const lanes = new Map<number, { seen: Set<string>; turns: number[]; last: number }>();
  for (const index of early) {
    const { node, state } = events[index]!;
    const lane = lanes.get(node) ?? { seen: new Set(), turns: [], last: index };
    lanes.set(node, lane);
    lane.last = index;
    const now = JSON.stringify(state);
    if (!lane.seen.has(now)) lane.turns.push(index);
    lane.seen.add(now);
  }
  return [...lanes.values()].flatMap(({ turns, last }) => [...turns.slice(-turnsShown), last]);
}
