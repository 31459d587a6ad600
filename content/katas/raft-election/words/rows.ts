/** An election as table rows: each event, what it sent, and what the node holds in memory and on disk. */
import { takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import type { Scene } from '#content/words/scene.ts';
import { spelt } from '#content/words/spelling.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { eventInShort, sentInShort } from './in-short.ts';

/** A persistent field. `memory` is null after a crash. `disk` is present if it differs from memory. */
export interface Kept {
  memory: string | null;
  disk?: string;
}

export interface ElectionRow {
  /** Virtual milliseconds. */
  at: string;
  node: number;
  event: string;
  /** "grants 0"; empty if nothing was sent. */
  sent: string;
  term: Kept;
  votedFor: Kept;
  role: string;
}

export function electionRows({ trace, names: { id: nameOf } }: Scene): ElectionRow[] {
  return trace.events.map((event) => ({
    at: String(event.at),
    node: nameOf(event.node),
    event: eventInShort(event, nameOf),
    sent: sentInShort(event, nameOf),
    term: kept(trace, event, 'currentTerm', 0),
    votedFor: kept(trace, event, 'votedFor', null),
    role: takesDown(event.kind) ? 'down' : shown(trace, event.state.state),
  }));
}

/** Whether any node ever holds a value in memory that is not on its disk. */
export const isUnsaved = (rows: readonly ElectionRow[]): boolean =>
  rows.some((row) => [row.term, row.votedFor].some(({ memory, disk }) => memory !== null && disk !== undefined));

/** `fresh` is the initial value for a node that has never saved. */
function kept(trace: Trace, { kind, state, ledger }: TraceEvent, field: string, fresh: number | null): Kept {
  const disk = ledger?.disk;
  const saved = typeof disk === 'object' && disk !== null && !Array.isArray(disk) ? disk[field] : undefined;
  if (takesDown(kind)) return saved === undefined ? { memory: null } : { memory: null, disk: shown(trace, saved) };
  const memory = shown(trace, state[field]);
  if (disk === undefined || memory === shown(trace, saved === undefined ? fresh : saved)) return { memory };
  return { memory, disk: saved === undefined ? 'empty' : shown(trace, saved) };
}

function shown(trace: Trace, value: unknown): string {
  if (value === null) return spelt(trace, 'null');
  return value === undefined ? '–' : visibleText(typeof value === 'string' ? value : JSON.stringify(value));
}
