/**
 * Orders the events of one millisecond. A read that begins after another has ended must not return an older value, even
 * if both show the same time.
 */
import { inMilliseconds } from '#content/words/time.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { notesOf } from './notes.ts';

/** Cached per trace, because callers ask for one event at a time. */
const known = new WeakMap<Trace['events'], readonly string[]>();

/** The letter after an event's time, as in “427b”. Empty unless the order within its moment matters to clients. */
export function turnLetter({ events }: Trace, index: number): string {
  if (!known.has(events)) {
    const moments = [...Map.groupBy(events, ({ at }) => inMilliseconds(at)).values()];
    const letters = moments.flatMap((moment) => {
      const matters = orderMatters(moment);
      return moment.map((_, place) => (matters ? lettered(place) : ''));
    });
    known.set(events, letters);
  }
  return known.get(events)![index] ?? '';
}

/** Nodes often output the same thing at once, as when a broadcast arrives, and nobody cares which came first. */
function orderMatters(moment: readonly TraceEvent[]): boolean {
  const seen = moment.map(notesOf).filter(({ request, replies, outputs }) => request ?? replies[0] ?? outputs[0]);
  const outputNames = new Set(seen.flatMap(({ outputs }) => outputs.map(({ name }) => name)));
  return seen.length > 1 && (outputNames.size > 1 || seen.some(({ replies }) => replies.length > 0));
}

const alphabet = 'abcdefghijklmnopqrstuvwxyz';

/** "a" to "z", and then "aa". */
const lettered = (place: number): string =>
  (place < alphabet.length ? '' : lettered(Math.floor(place / alphabet.length) - 1)) +
  alphabet[place % alphabet.length]!;
