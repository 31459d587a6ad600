/** Tracks the gaps in a trace when events are left out. */
import type { Omitted, Trace } from './trace.ts';

/**
 * Computes a trace's gaps when only the events at the indices `kept` remain. `missed` lists the dropped events that a
 * reader should be told about. It is empty if they changed nothing or came after the story. Adjacent gaps merge.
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
    // No kept event follows, so the story ended before this gap.
    if (place === kept.length) break;
    const met = found.get(place);
    found.set(
      place,
      met ? { before: place, events: met.events + events } : { before: place, events, ...(what && { what }) },
    );
  }
  return found.size === 0 ? {} : { omitted: [...found.values()] };
}
