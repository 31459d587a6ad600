/** Folds what repeats itself and changes nothing, such as heartbeats, into one line. */
import type { Trace } from '../../../contract/trace.ts';
import { eventsAfterCutChanges } from './election/network.ts';
import { idleness } from './idle.ts';
import { kataOf } from './kata.ts';
import type { Line } from './lines.ts';
import { previousOnLane } from './on-lane.ts';

/** `kept`: indices that never fold, such as what the verdict cites. */
export function linesOf(trace: Trace, kept: ReadonlySet<number>): Line[] {
  const { events } = trace;
  const { isIdle, leastFolded, inWords } = idleness[kataOf(trace)];
  const previous = previousOnLane(trace);
  const cutChanges = eventsAfterCutChanges(trace);
  const lines: Line[] = [];
  let first = 0;
  const close = (end: number): void => {
    if (end - first < leastFolded) for (let index = first; index < end; index++) lines.push({ kind: 'event', index });
    else lines.push({ kind: 'fold', first, last: end - 1, events: end - first, what: inWords(events.slice(first, end), trace) }); // prettier-ignore
  };
  const gaps = new Set(trace.omitted?.map(({ before }) => before));
  events.forEach((event, index) => {
    if (gaps.has(index)) {
      close(index);
      first = index;
    }
    const earlier = events[previous[index]!];
    if (earlier && !kept.has(index) && !cutChanges.has(index) && isIdle(event, earlier)) return;
    close(index);
    lines.push({ kind: 'event', index });
    first = index + 1;
  });
  close(events.length);
  return lines;
}
