/**
 * Lamport's happened-before relation over a trace: an event precedes later events on its node, a send precedes its
 * receive, and the relation is transitive. It accepts any trace, because a learner's may contain receives that nothing
 * sent.
 */
import { wordsOf } from '#content/find-words.ts';
import { messagesSent } from '#content/words/passages.ts';
import { isLinkFault } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';

/** Each event's direct causes, as indices; `null` for a network event. */
export type Causality = readonly (readonly number[] | null)[];

/** How an event relates to another. */
export type Relation = 'self' | 'past' | 'future' | 'concurrent';

const networkKinds: ReadonlySet<TraceEvent['kind']> = new Set(['drop', 'duplicate', 'partition']);

/** Whether an event happens to the network, rather than to its node. */
export const isOfNetwork = ({ kind }: TraceEvent): boolean => networkKinds.has(kind) || isLinkFault(kind);

export function causality(trace: Trace): Causality {
  const { unseenCauses } = wordsOf(trace);
  const lastOn = new Map<number, number>();
  const sends = new Map<number, number>();
  return trace.events.map((event, index) => {
    if (isOfNetwork(event)) return null;
    const causes: number[] = [];
    const previous = lastOn.get(event.node);
    if (previous !== undefined) causes.push(previous);
    if (event.kind === 'receive' && event.message) {
      const send = sends.get(event.message.id);
      if (send !== undefined) causes.push(send);
    }
    causes.push(...unseenCauses(trace, index));
    for (const { id } of messagesSent(event)) if (!sends.has(id)) sends.set(id, index);
    lastOn.set(event.node, index);
    return causes;
  });
}

/** Everything that happened before `index`, and itself: its causal cone. */
export function causalPast(causes: Causality, index: number): Set<number> {
  const cone = new Set<number>();
  const open = [index];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (cone.has(next)) continue;
    cone.add(next);
    open.push(...(causes[next] ?? []));
  }
  return cone;
}

/**
 * Each event's relation to `index`; `null` if either is a network event. Causes come earlier in a trace, so one forward
 * pass is enough.
 */
export function relationsTo(causes: Causality, index: number): (Relation | null)[] {
  if (!causes[index]) return causes.map(() => null);
  const past = causalPast(causes, index);
  const future = new Set([index]);
  return causes.map((direct, other) => {
    if (!direct) return null;
    if (other === index) return 'self';
    if (past.has(other)) return 'past';
    if (!direct.some((cause) => future.has(cause))) return 'concurrent';
    future.add(other);
    return 'future';
  });
}
