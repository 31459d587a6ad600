/** What an election's live run found. Times are milliseconds since the start. */
import type { Result } from '../outcome.ts';
import { type Fault, firstLowToken, type NodeHistory, overlapsOf, refusalsOf, reignsOf, stallsOf } from './history.ts';

export interface Violation {
  /** The id of the judge's rule that says the same. */
  rule: 'one-leader' | 'tokens-rise' | 'takes-over' | 'a-leader-once-faults-stop';
  message: string;
}

type Happening =
  | { kind: 'lead'; token: number }
  | { kind: 'stalled'; forMs: number }
  | { kind: 'follow' | Fault['kind'] };

export interface Findings {
  events: ({ atMs: number; node: string } & Happening)[];
  overlaps: { nodes: [string, string]; fromMs: number; toMs: number }[];
  refused: { node: string; token: number; greatest: number; atMs: number; writes: number }[];
  violations: Violation[];
}

export type LiveResult = Result<Findings>;

/** `2.35 s`. */
export const seconds = (milliseconds: number): string => `${(milliseconds / 1_000).toFixed(2)} s`;

export function findingsOf(nodes: readonly NodeHistory[], endAt: number): Findings {
  const startAt = Math.min(...nodes.map(({ acts }) => acts[0]?.at ?? endAt));
  const since = (at: number): number => Math.round(at - startAt);
  const reigns = reignsOf(nodes, endAt);
  const events = nodes
    .flatMap((history) => {
      const { id, acts, faults } = history;
      const stalls = stallsOf(reigns, history).map(({ from, to }) => ({
        kind: 'stalled' as const,
        at: from,
        forMs: Math.round(to - from),
      }));
      return [...acts.filter((act) => act.kind !== 'beat'), ...faults, ...stalls].map((event) => ({
        node: id,
        ...event,
      }));
    })
    .sort((one, other) => one.at - other.at)
    .map(({ at, ...event }) => ({ atMs: since(at), ...event }));
  const overlaps = overlapsOf(reigns).map(({ from, to, ...who }) => ({ ...who, fromMs: since(from), toMs: since(to) }));
  const refused = refusalsOf(reigns).map(({ at, ...refusal }) => ({ ...refusal, atMs: since(at) }));

  const violations: Violation[] = overlaps.slice(0, 1).map(({ nodes: [one, other], fromMs, toMs }) => ({
    rule: 'one-leader',
    message: `${one} and ${other} led at once, from ${seconds(fromMs)} to ${seconds(toMs)}.`,
  }));
  const low = firstLowToken(reigns);
  if (low) {
    const { earlier, later } = low;
    const fact = `${later.node} led with token ${later.token} after ${earlier.node} had led with token ${earlier.token}`;
    violations.push({ rule: 'tokens-rise', message: `${fact}. Each new leader needs a greater token.` });
  }
  return { events, overlaps, refused, violations };
}
