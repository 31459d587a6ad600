/** An election's table of events. What an event sent goes on a second line, so that the table fits a narrow pane. */
import { playedByJudge } from '#content/words/on-lane.ts';
import { enumerated } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { TableCell, TraceTable } from '#content/words/trace-table.ts';
import { electionRows, isUnsaved, type Kept } from './rows.ts';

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
