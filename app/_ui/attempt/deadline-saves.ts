/**
 * Saves a draft around its deadline even if the learner is still typing: just before it, at it, and once more within
 * the grace. The server then has everything typed until 0:00 when it submits the attempt.
 */
import { graceMs } from '#contract/attempt/attempt.ts';
import type { PageClock } from './server-clock.ts';

/**
 * Milliseconds after the deadline. The first save allows for latency, and the second carries what was typed since. The
 * third replaces a lost save, and leaves itself as much time to arrive.
 */
const momentsMs = [-700, 0, graceMs / 2] as const;

/**
 * Saves once at each moment. After sleeping through several, it saves once, if that can still be in time. Returns a
 * function that stops it.
 */
export function saveAtDeadline(
  deadlineMs: number,
  clock: Pick<PageClock, 'now' | 'subscribe'>,
  save: () => void,
): () => void {
  // Skip the moments that passed before the page opened: nobody was typing then.
  let next = momentsMs.findIndex((ms) => deadlineMs + ms > clock.now());
  let timer: ReturnType<typeof setTimeout> | undefined;
  function plan(): void {
    clearTimeout(timer);
    if (next < 0) return;
    const lateMs = clock.now() - deadlineMs;
    const following = momentsMs.findIndex((ms) => ms > lateMs);
    const isDue = following < 0 || following > next;
    if (isDue) next = following;
    if (next >= 0) timer = setTimeout(plan, momentsMs[next]! - lateMs);
    if (isDue && lateMs <= graceMs) save();
  }
  plan();
  const unsubscribe = clock.subscribe(plan);
  return () => {
    clearTimeout(timer);
    unsubscribe();
  };
}
