/**
 * Finds message lines that run through an event of another lane, which then seems to have sent or received them.
 * Returns the events that need more room above them to clear the line: that event, or the next one.
 */
import type { Marks } from '../shapes/picture-marks.ts';
import { bisect } from '#ui/execution/story/bisect.ts';

/** Pixels between a line and the middle of an event. */
const clear = 6;

export function piercedBy({ messages, events }: Pick<Marks, 'messages' | 'events'>): number[] {
  const pierced = new Set<number>();
  for (const { from, to, send, receive } of messages) {
    const [left, right] = [Math.min(from.x, to.x), Math.max(from.x, to.x)];
    for (let place = bisect(events, ({ y }) => y < from.y - clear); place < events.length; place++) {
      const { x, y, index } = events[place]!;
      if (y > to.y + clear) break;
      if (index === send || index === receive || x <= left + 1 || x >= right - 1) continue;
      const crossing = from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x);
      if (Math.abs(crossing - y) < clear) pierced.add(crossing > y ? index + 1 : index);
    }
  }
  return [...pierced];
}
