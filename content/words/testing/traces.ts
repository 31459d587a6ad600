/** Builders that keep hand-written traces in tests short. */
import type { Cut, Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

export const traceOf = (nodes: number, ...events: TraceEvent[]): Trace => ({ nodes, events });

export function messageWith(
  id: number,
  from: number,
  to: number,
  type: string,
  body?: TraceMessage['body'],
): TraceMessage {
  return { id, from, to, type, body };
}

export function localEvent(at: number, node: number, state: TraceEvent['state'] = {}): TraceEvent {
  return { at, node, kind: 'local', state };
}

/** Cuts the link between two nodes in both directions. */
export const cutBetween = (a: number, b: number, since: number, until?: number): Cut[] => [
  { from: a, to: b, since, until },
  { from: b, to: a, since, until },
];
