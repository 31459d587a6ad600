/** An election's table of events. */
import { clusterTable, clusterTableNote, keptColumn, type Phrases } from '#content/families/cluster/words/table.ts';
import { playedByJudge } from '#content/words/lanes.ts';
import type { Scene } from '#content/words/scene.ts';
import { spelt } from '#content/words/spelling.ts';
import type { TableCell, TraceTable } from '#content/words/tables.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { takesDown } from '#contract/verdict/faults.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { purposeOf, type Purpose } from './messages.ts';
import { marksUnsaved } from './node-state.ts';

export function electionTable(scene: Scene): TraceTable {
  const text = (value: unknown): string => shown(scene.trace, value);
  const isMarked = marksUnsaved(scene);
  return clusterTable(scene, (message) => phrases[purposeOf(message)], [
    keptColumn('Term', 'currentTerm', text, 0, isMarked),
    keptColumn('Voted\nfor', 'votedFor', text, null, isMarked),
    { head: 'Role', cell: (event) => roleCell(scene.trace, event) },
  ]);
}

export const electionTableNote = (scene: Scene): string =>
  clusterTableNote(scene, electionTable(scene), [...playedByJudge(scene.trace)]);

function roleCell(trace: Trace, { kind, state }: TraceEvent): TableCell {
  const text = takesDown(kind) ? 'down' : shown(trace, state.state);
  return { text, strong: text === 'Leader' };
}

function shown(trace: Trace, value: unknown): string {
  if (value === null) return spelt(trace, 'null');
  return value === undefined ? '–' : visibleText(typeof value === 'string' ? value : JSON.stringify(value));
}

const phrases: Readonly<Record<Purpose, Phrases>> = {
  asks: { received: 'RequestVote from', sends: 'asks' },
  grants: { received: 'granted by', sends: 'grants' },
  refuses: { received: 'refused by', sends: 'refuses' },
  beats: { received: 'heartbeat from', sends: 'heartbeat to' },
  accepts: { received: 'ack from', sends: 'ack to' },
  rejects: { received: 'rejected by', sends: 'rejects' },
  other: { received: 'message from', sends: 'sends to' },
};
