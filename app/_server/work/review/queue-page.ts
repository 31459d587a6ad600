/** What a review's page shows of the queue: the stretch around one text, and its neighbours. */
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
    ...neighboursOf(ids, id),
  };
}

/**
 * The entries before and after `id`, wrapping around. Both are the first entry if `id` isn't in the queue, and null if
 * there is no other entry.
 */
export function neighboursOf(queue: readonly string[], id: string): { next: string | null; previous: string | null } {
  const at = queue.indexOf(id);
  const others = at < 0 ? queue : [...queue.slice(at + 1), ...queue.slice(0, at)];
  const first = others[0] ?? null;
  return { next: first, previous: at < 0 ? first : (others.at(-1) ?? null) };
}
