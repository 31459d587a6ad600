/** Chooses the events that a counterexample shows. The fewer there are, the better the shrinker likes a schedule. */
import type { Finding } from '../../../../grader/check/finding.ts';
import type { Books } from './book-entries.ts';

export function toldOf({ election: { events } }: Books, { causes }: Finding): number[] {
  const last = Math.max(...causes);
  const { at } = events[last]!;
  return events.flatMap((event, index) => {
    if (causes.includes(index)) return [index];
    if (index > last || event.at > at || (event.kind === 'aside' && event.aside.kind === 'deadline')) return [];
    return 'message' in event && event.message?.routine ? [] : [index];
  });
}
