/**
 * Bounds the event streams that one account holds open in this process, because each of them keeps reading the
 * database.
 */

/** A visible tab holds at most three, and a hidden one none. */
export const streamsPerAccount = 30;

const shared = globalThis as typeof globalThis & { quorumDojoStreams?: Map<string, Set<() => void>> };

/**
 * Counts a stream until the returned function is called. Over the limit, this calls `end` on the account's oldest
 * stream. Refusing the newest would let dead connections lock their owner out, whereas a browser that is still
 * listening reconnects by itself.
 */
export function holdStream(account: string, end: () => void): () => void {
  const streams = (shared.quorumDojoStreams ??= new Map<string, Set<() => void>>());
  const own = streams.get(account) ?? new Set();
  streams.set(account, own.add(end));
  if (own.size > streamsPerAccount) own.values().next().value?.();
  return () => {
    own.delete(end);
    if (own.size === 0) streams.delete(account);
  };
}
