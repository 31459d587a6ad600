/**
 * Gathers news for a moment, so that many pieces share one statement. A save does not notify by itself, because a
 * transaction that notifies holds a server-wide lock until the disk answers.
 */
import type { PieceOfNews } from '#contract/job/queue.ts';

/** Too short to notice in a second tab. */
export const gatherMs = 100;

/**
 * Returns a function that adds a piece to the next batch, in place of any earlier one with its id. One batch is on its
 * way at a time, and a failed one is dropped.
 */
export function inBatches(send: (batch: PieceOfNews[]) => Promise<unknown>): (piece: PieceOfNews) => void {
  const gathered = new Map<string, PieceOfNews>();
  let isBusy = false;

  function plan(): void {
    isBusy = gathered.size > 0;
    if (isBusy) setTimeout(sendGathered, gatherMs).unref();
  }

  function sendGathered(): void {
    const batch = [...gathered.values()];
    gathered.clear();
    send(batch).then(plan, plan);
  }

  return (piece) => {
    gathered.set(piece.id, piece);
    if (!isBusy) plan();
  };
}
