/** Navigation through the review queue. Pure. */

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
