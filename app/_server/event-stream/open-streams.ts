/** Bounds the event streams that one account holds open in this process, because each of them keeps reading the database. */

/** A visible tab holds at most three, and a hidden one none. */
export const streamsPerAccount = 30;

const shared = globalThis as typeof globalThis & { quorumDojoStreams?: Map<string, Set<() => void>> };

/**
 * Counts a stream until the returned function is called. One too many ends the account's oldest, by its `end`. Refusing the newest would
 * let connections that died unnoticed lock their owner out, whereas a browser that still listens reconnects by itself.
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
