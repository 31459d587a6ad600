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

export interface Deed {
  kind: string;
  what: string;
}

export const deedsOf = ({ ledger }: TraceEvent): Deed[] =>
  listIn(ledger, 'deeds').map((deed) => ({
    kind: inLine(member(deed, 'kind'), 20),
    what: inLine(member(deed, 'what') ?? '', 120),
  }));

export const refuses = ({ body }: TraceMessage): boolean => member(body, 'refuses') === true;

/** A message at its greatest length. */
export const textOf = ({ type, body }: TraceMessage): string => inLine(member(body, 'text') ?? type ?? 'message', 160);
