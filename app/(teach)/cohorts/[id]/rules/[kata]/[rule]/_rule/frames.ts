/**
 * The frames in which a class sees a counterexample: each event in turn, then the question, and only then what broke.
 */
import type { Trace } from '#contract/verdict/trace.ts';

export type Frame =
  /** `shown` counts the events so far, at least one. The frame is about the last of them. */
  { kind: 'event'; shown: number } | { kind: 'question' } | { kind: 'answer' };

export function framesOf({ events }: Trace): Frame[] {
  // Start events only set the scene.
  const acts = events.findIndex(({ kind, sent = [] }) => kind !== 'start' || sent.length > 0);
  const first = acts === -1 ? events.length : acts + 1;
  const steps = events.slice(first - 1).map((_, index) => ({ kind: 'event' as const, shown: first + index }));
  return [...steps, { kind: 'question' }, { kind: 'answer' }];
}
