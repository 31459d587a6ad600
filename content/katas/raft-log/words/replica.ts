/** Reads a replica and its elections from a trace. world/execution.ts defines the ledger. */
import { inLine, member, numberIn, textIn } from '#content/words/reading.ts';
import type { LogEntry } from '#contract/verdict/logs.ts';
import type { Trace } from '#contract/verdict/trace.ts';

export interface Replica {
  term: number;
  role: 'leader' | 'follower';
  log: LogEntry[];
  commit: number;
}

/** Reads an event's state or its disk. */
export const replicaIn = (fields: unknown): Replica => ({
  term: numberIn(fields, 'currentTerm') ?? 0,
  role: member(fields, 'state') === 'Leader' ? 'leader' : 'follower',
  log: entriesIn(member(fields, 'log')),
  commit: numberIn(fields, 'commitIndex') ?? 0,
});

export const entryIn = (fields: unknown): LogEntry => ({
  term: numberIn(fields, 'term') ?? 0,
  command: textIn(fields, 'command') ?? '',
});

export const entriesIn = (list: unknown): LogEntry[] => (Array.isArray(list) ? list.map(entryIn) : []);

/** How many entries two logs share before they first differ. */
export function shared(one: readonly LogEntry[], other: readonly LogEntry[]): number {
  const differs = one.findIndex(({ term, command }, at) => term !== other[at]?.term || command !== other[at].command);
  return differs === -1 ? one.length : differs;
}

/** "“a”", "“a” and “b”", "3 entries". */
export const quoted = (entries: readonly LogEntry[]): string =>
  entries.length > 2
    ? `${entries.length} entries`
    : entries.map(({ command }) => `“${inLine(command, 8)}”`).join(' and ');

/** The same, but a single entry has its term. */
export const named = (entries: readonly LogEntry[]): string =>
  entries.length === 1 ? `${quoted(entries)} of term ${entries[0]!.term}` : quoted(entries);

/** A log's last entries, as their boxes show them: "(7 more) 1a 2b". */
export function logInShort(list: unknown, last = 2): string {
  const boxes = entriesIn(list).map(({ term, command }) => `${term}${inLine(command, 3)}`);
  if (boxes.length <= last + 2) return boxes.join(' ') || 'empty';
  return `(${boxes.length - last} more) ${boxes.slice(-last).join(' ')}`;
}

export const isStandIn = ({ events }: Trace, lane: number): boolean =>
  events.find(({ node }) => node === lane)?.ledger?.standIn === true;

/** If a node wins an election in this event, the events of its votes. They come right before it. */
export function votesBehind({ events }: Trace, index: number): number[] {
  const votes: number[] = [];
  if (events[index]?.ledger?.call !== 'lead') return votes;
  for (let vote = index - 1; events[vote]?.ledger?.call === 'follow'; vote--) votes.unshift(vote);
  return votes;
}
