/** Finds the messages that take longer than they would without a fault, or that find their node down. */
import { isLate, passagesOf } from '#content/words/passages.ts';
import { calmDelayMsMax } from '#contract/folder/limits.ts';
import type { Trace } from '#contract/verdict/trace.ts';

/**
 * A scene sets its own usual delay, which its quickest message shows. A trace's times are rounded, so a punctual message
 * may seem a little slower.
 */
export function lateAfterMs({ scene, events }: Trace): number {
  let quickestMs = Infinity;
  for (const { at, sent = [] } of scene === undefined ? [] : events)
    for (const { arrives = [] } of sent) quickestMs = Math.min(quickestMs, ...arrives.map((end) => end - at));
  return Math.max(calmDelayMsMax, quickestMs === Infinity ? 0 : quickestMs) + 0.1;
}

export interface Delays {
  /** By message id: whether a slow message is received within the trace. */
  slow: ReadonlyMap<number, 'received' | 'flying'>;
  /** By the index of the event that receives such a message: how many milliseconds it took. */
  lateAt: ReadonlyMap<number, number>;
  /** The ids of those that reach a node while it is down. */
  missed: ReadonlySet<number>;
}

export function delaysOf(trace: Trace): Delays {
  const slow = new Map<number, 'received' | 'flying'>();
  const lateAt = new Map<number, number>();
  const missed = new Set<number>();
  const seen = new Set<number>();
  const lateAfter = lateAfterMs(trace);
  for (const passage of passagesOf(trace, new Set())) {
    const { message, send, receive, fate } = passage;
    // A further copy is a duplicate, however late it comes.
    if (seen.has(message.id)) continue;
    seen.add(message.id);
    if (fate === 'down') missed.add(message.id);
    if (!isLate(trace, passage, lateAfter) || (fate !== 'received' && fate !== 'flying')) continue;
    slow.set(message.id, fate);
    if (receive !== undefined) lateAt.set(receive, trace.events[receive]!.at - trace.events[send!]!.at);
  }
  return { slow, lateAt, missed };
}
