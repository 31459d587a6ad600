/** What a trace no longer knows when some of its events are left out. */
import type { Omitted, Trace } from './trace.ts';

/**
 * The gaps of a trace of which only `kept` remains: indices, in order. `missed` says which of the others are missing for a reader; whoever
 * leaves out only what changed nothing, or came after the story, has none. Gaps that meet become one.
 */
export function omittedAmong(
  { omitted = [] }: Pick<Trace, 'omitted'>,
  kept: readonly number[],
  missed: readonly number[] = [],
): Pick<Trace, 'omitted'> {
  const gaps = [...omitted, ...missed.map((event): Omitted => ({ before: event, events: 1 }))];
  if (gaps.length === 0) return {};
  const found = new Map<number, Omitted>();
  let place = 0;
  for (const { before: old, events, what } of gaps.sort((a, b) => a.before - b.before)) {
    while (place < kept.length && kept[place]! < old) place++;
    // Nothing follows: the story has ended before.
    if (place === kept.length) break;
    const met = found.get(place);
    found.set(
      place,
      met ? { before: place, events: met.events + events } : { before: place, events, ...(what && { what }) },
    );
  }
  return found.size === 0 ? {} : { omitted: [...found.values()] };
}
