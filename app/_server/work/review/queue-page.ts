/** What a review's page shows of the queue: the stretch around one text, and the text before it. */
import type { Actor } from '#server/requests/session/actor.ts';
import type { QueueFilter } from './queue-filter.ts';
import { describeWaiting, listWaitingIds } from './waiting.ts';

/** A page that listed thousands of texts would take a second to render. */
const stretchLength = 50;

/** A text that is not in the filtered queue gets the first stretch. */
export async function selectQueueAround(actor: Actor, filter: QueueFilter, id: string) {
  const ids = await listWaitingIds(actor, filter);
  const start = Math.floor(Math.max(ids.indexOf(id), 0) / stretchLength) * stretchLength;
  return {
    total: ids.length,
    /** How many texts come before `rows`. */
    start,
    rows: await describeWaiting(ids.slice(start, start + stretchLength)),
    /** The first texts of the stretches before and after this one. */
    older: ids[start - stretchLength] ?? null,
    newer: ids[start + stretchLength] ?? null,
    previous: previousOf(ids, id),
  };
}

/** The entry before `id`, wrapping around, or the first if `id` isn't in the queue. Null if there is no other entry. */
export function previousOf(queue: readonly string[], id: string): string | null {
  const previous = queue.includes(id) ? queue.at(queue.indexOf(id) - 1) : queue[0];
  return previous === undefined || previous === id ? null : previous;
}
