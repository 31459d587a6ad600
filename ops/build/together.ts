export type Branch = (signal: AbortSignal) => Promise<unknown>;

/**
 * Runs the branches at once. The first failure aborts the others, as does `signal`. It throws that first reason only
 * after every branch has ended, so the caller leaves nothing running.
 */
export async function together(branches: readonly Branch[], signal?: AbortSignal): Promise<void> {
  const failing = new AbortController();
  const stopping = signal ? AbortSignal.any([signal, failing.signal]) : failing.signal;
  await Promise.all(branches.map((branch) => branch(stopping).catch((error: unknown) => failing.abort(error))));
  stopping.throwIfAborted();
}
