/** Chooses the events to show if an execution has too many for a verdict, such as when a handler retries for ever. */
import type { TraceEvent, Trace } from '#contract/verdict/trace.ts';

/** How many events to show from the end, where the rule was broken. */
const lastShown = 1_000;
/** How many earlier changes of state to show per lane. */
const turnsShown = 20;
/** A gap of fewer events is shown instead of reported as missing. */
const leastMissed = 4;

export interface Bounded {
  /** Indices, in order. */
  kept: readonly number[];
  /** The omitted events before the last kept one, which a reader would look for. */
  missed: readonly number[];
}

/**
 * Chooses among the indices in `told`, up to the last cited one. Keeps the last events, every cited event, and the few
 * that explain the earlier state, such as who had voted and what had been charged.
 */
export function withinBounds(
  events: readonly TraceEvent[],
  told: readonly number[],
  cited: readonly number[],
  alsoWanted: readonly number[] = [],
): Bounded {
  if (told.length <= lastShown) return { kept: told, missed: [] };
  const broken = Math.max(...cited);
  const led = told.filter((event) => event <= broken);
  const early = led.slice(0, -lastShown);
  const wanted = new Set([...cited, ...alsoWanted, ...turnsOf(events, early)]);
  const kept: number[] = [];
  const missed: number[] = [];
  let gap: number[] = [];
  for (const event of [...early, led.at(-lastShown)!]) {
    const ends = wanted.has(event) || event === led.at(-lastShown);
    if (!ends) gap.push(event);
    else {
      // A long gap would overflow the stack as arguments of `push`.
      for (const skipped of gap) (gap.length < leastMissed ? kept : missed).push(skipped);
      kept.push(event);
      gap = [];
    }
  }
  return { kept: [...kept, ...led.slice(1 - lastShown)], missed };
}

/** For each lane: its last event, and the latest events that left it in a state that it had not been in before. */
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

/** Indices of all events but timers that changed nothing, such as a poll of the clock. The last event always stays. */
export function withoutIdleTimers({ events }: Trace): number[] {
  const before = new Map<number, string>();
  return events.flatMap((event, index) => {
    const state = JSON.stringify([event.state, event.ledger]);
    const idle = event.kind === 'timer' && !event.sent?.length && before.get(event.node) === state;
    before.set(event.node, state);
    return !idle || index === events.length - 1 ? [index] : [];
  });
}
