/** Finds the event that a reader should see first. The rule often breaks later, and on an innocent node's lane. */
import { wordsOf } from '#content/find-words.ts';
import type { Shown } from './execution.ts';
import { linesOf } from './fold.ts';
import { causeEvents } from './with-cause.ts';

/** Where the cause's mistake was made, or else what the node at fault last did. Undefined if nothing broke. */
export function decidingEvent(shown: Shown): number | undefined {
  const { trace, causes, violatedAt, atFault } = shown;
  const { events } = trace;
  if (violatedAt === undefined || !events[violatedAt]) return undefined;
  const latestOf = (indices: readonly number[]): number | undefined =>
    indices.toSorted((one, other) => one - other).findLast((index) => index >= 0 && index <= violatedAt);

  const cited =
    causeEvents(shown).find((index) => index >= 0 && index <= violatedAt) ??
    latestOf(causes.filter((index) => events[index]?.node === atFault));
  if (cited !== undefined) return cited;
  const lane = atFault ?? wordsOf(trace).diagram.atFault(trace, violatedAt);
  if (lane === undefined) return violatedAt;
  const lines = linesOf(trace, new Set([...causes, violatedAt]));
  const own = lines.flatMap((line) => (line.kind === 'event' && events[line.index]!.node === lane ? [line.index] : []));
  return latestOf(own) ?? violatedAt;
}

/** The events that a diagram should open on, the most important first. Empty if nothing broke. */
export function eventsToOpenOn(shown: Shown): number[] {
  const deciding = decidingEvent(shown);
  if (deciding === undefined) return [];
  const cited = shown.causes.toSorted((one, other) => other - one);
  return [...new Set([deciding, ...causeEvents(shown), shown.violatedAt!, ...cited])];
}
