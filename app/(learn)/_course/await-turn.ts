import { driftMs, type Ticks } from '#ui/attempt/countdown.ts';

const lookMs = 500;

/** The server's answer may be lost on its way. */
const againMs = 15_000;

const ticks = (): Ticks => ({ monotonicMs: performance.now(), wallMs: Date.now() });

/**
 * Calls `turn` after `leftMs`, and again now and then until the returned function stops it. It also calls it if the
 * machine has slept or its clock was set, because only the server then knows the time.
 */
export function awaitTurn(leftMs: number, turn: () => void): () => void {
  let seen = ticks();
  let dueMs = seen.monotonicMs + leftMs;
  const timer = setInterval(() => {
    const before = seen;
    seen = ticks();
    if (seen.monotonicMs < dueMs && driftMs(before, seen) === 0) return;
    dueMs = seen.monotonicMs + againMs;
    turn();
  }, lookMs);
  return () => clearInterval(timer);
}
