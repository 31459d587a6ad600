/** Reads what the family's `world/trace.ts` writes. An execution file may hold anything, so nothing here trusts it. */
import { inLine, member, numberIn } from '#content/words/reading.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';

/** What a variant calls things: "etcd", "lease" and "key". */
export interface Nouns {
  service: string;
  hold: string;
  claim: string;
}

/** The lanes are the nodes, then the service, then the resource. */
export const serviceLane = ({ nodes }: Trace): number => nodes - 2;
export const nodeLanes = (trace: Trace): number[] =>
  Array.from({ length: Math.max(0, serviceLane(trace)) }, (_, lane) => lane);

/** Null unless the node leads. */
export const tokenOf = (event: TraceEvent | undefined): number | null =>
  event?.state['role'] === 'leader' ? numberIn(event.state, 'token') : null;

export const causeOf = ({ ledger }: TraceEvent): string => inLine(ledger?.['cause'] ?? '', 20);

export const listIn = (value: unknown, name: string): readonly unknown[] => {
  const found = member(value, name);
  return Array.isArray(found) ? found.slice(0, 10) : [];
};

export interface Action {
  kind: string;
  what: string;
}

/** Stored traces list an event's actions under `deeds`. */
export const actionsOf = ({ ledger }: TraceEvent): Action[] =>
  listIn(ledger, 'deeds').map((action) => ({
    kind: inLine(member(action, 'kind'), 20),
    what: inLine(member(action, 'what') ?? '', 120),
  }));

export const refuses = ({ body }: TraceMessage): boolean => member(body, 'refuses') === true;

/** A message at its greatest length. */
export const textOf = ({ type, body }: TraceMessage): string => inLine(member(body, 'text') ?? type ?? 'message', 160);
