/** A counterexample as a class sees it, picture by picture: one event after the other, then the question, and only then what broke. */
import type { Trace } from '../../../../../../../../contract/trace.ts';

export type Frame =
  /** `shown`: how many events have happened, one at least; the last of them is what this picture is about. */
  { kind: 'event'; shown: number } | { kind: 'question' } | { kind: 'answer' };

export function framesOf({ events }: Trace): Frame[] {
  // Nodes that only start are the scene, not the story.
  const acts = events.findIndex(({ kind, sent = [] }) => kind !== 'start' || sent.length > 0);
  const first = acts === -1 ? events.length : acts + 1;
  const steps = events.slice(first - 1).map((_, index) => ({ kind: 'event' as const, shown: first + index }));
  return [...steps, { kind: 'question' }, { kind: 'answer' }];
}
