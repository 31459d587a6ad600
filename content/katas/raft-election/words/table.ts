/** An election's table of events. What an event sent goes on a second line, so that the table fits a narrow pane. */
import { playedByJudge } from '#content/words/lanes.ts';
import { enumerated } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { spelt } from '#content/words/spelling.ts';
import type { TableCell, TraceTable } from '#content/words/tables.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { purposeOf, type Purpose } from './messages.ts';

export const electionTable = (scene: Scene): TraceTable => ({
  layout: 'stacked',
  columns: [
    { head: 'Time', kind: 'number' },
    { head: 'Node', kind: 'number' },
    { head: 'Event', kind: 'fill', cites: true },
    { head: 'Term', kind: 'value' },
    { head: 'Voted\nfor', kind: 'value' },
    { head: 'Role' },
  ],
  rows: electionRows(scene).map(({ at, node, event, sent, term, votedFor, role }, index) => ({
    event: index,
    cells: [
      { text: at, unit: 'ms' },
      { text: String(node) },
      { text: event, below: sent },
      keptCell(term),
      keptCell(votedFor),
      { text: role, strong: role === 'Leader' },
    ],
  })),
});

function keptCell({ memory, disk }: Kept): TableCell {
  if (disk === undefined) return { text: memory ?? '–' };
  return { text: memory ?? '', versus: { kind: 'stored', spoken: ', on ', text: `disk ${disk}` } };
}

/** Names the nodes that the judge plays, and explains the table's underlining. */
export function electionTableNote(scene: Scene): string {
  const played = [...playedByJudge(scene.trace)].map(scene.names.id);
  return [
    played.length > 0 && `The judge plays ${played.length === 1 ? 'node' : 'nodes'} ${enumerated(played)}.`,
    isUnsaved(electionRows(scene)) && 'Underlined: in memory, but not on disk.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** A persistent field. `memory` is null after a crash. `disk` is present if it differs from memory. */
interface Kept {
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

interface Short {
  /** Before the sender: "granted by 1". */
  received: string;
  /** Before the receivers: "asks 1 and 2". */
  sends: string;
}

const words: Readonly<Record<Purpose, Short>> = {
  asks: { received: 'RequestVote from', sends: 'asks' },
  grants: { received: 'granted by', sends: 'grants' },
  refuses: { received: 'refused by', sends: 'refuses' },
  beats: { received: 'heartbeat from', sends: 'heartbeat to' },
  accepts: { received: 'ack from', sends: 'ack to' },
  rejects: { received: 'rejected by', sends: 'rejects' },
  other: { received: 'message from', sends: 'sends to' },
};

/** "RequestVote from 1", "granted by 1", "timer". */
export const eventInShort = ({ kind, message }: TraceEvent, nameOf: (node: number) => number): string =>
  message && kind === 'receive' ? `${words[purposeOf(message)].received} ${nameOf(message.from)}` : kind;

/** What an event sent, in order: "asks 1 and 2", "refuses 2, then heartbeat to 0 and 2". Empty if it sent nothing. */
export function sentInShort({ sent = [] }: TraceEvent, nameOf: (node: number) => number): string {
  const groups: { sends: string; to: number[] }[] = [];
  for (const message of sent) {
    const { sends } = words[purposeOf(message)];
    const last = groups.at(-1);
    if (last?.sends === sends) last.to.push(nameOf(message.to));
    else groups.push({ sends, to: [nameOf(message.to)] });
  }
  return groups.map(({ sends, to }) => `${sends} ${enumerated(to)}`).join(', then ');
}
