/**
 * The board's rows on their way to the browser. As tuples in one text they are a quarter of the size, and React does not
 * walk through thousands of objects. Pure.
 */
import type { BoardCell, BoardRow, BoardWork } from '#server/board/board.ts';

const states = ['open', 'partly', 'in-review', 'met'] as const;
const latenesses = ['not-late', 'overdue', 'late', 'excused'] as const;

/** Zero stands for false. */
type Cell = [
  state: number,
  have: number,
  need: number,
  bestMs: number | null,
  tries: number,
  stage: BoardCell['stage'],
  pasted: number,
  lateness: number,
];
type Work = [cells: Cell[], met: number, points: number | null, seenMs: number | null, stuck: BoardWork['stuck']];
type Row = [id: string, name: string, atWork: number, work: Work | null];

export const packRows = (rows: readonly BoardRow[]): string => JSON.stringify(rows.map(packRow));
export const unpackRows = (text: string): BoardRow[] => (JSON.parse(text) as Row[]).map(unpackRow);

const packRow = ({ id, name, atWork, work }: BoardRow): Row => [
  id,
  name,
  Number(atWork),
  work && [work.cells.map(packCell), work.met, work.points, work.seenMs, work.stuck],
];

function unpackRow([id, name, atWork, work]: Row): BoardRow {
  if (work === null) return { id, name, atWork: atWork === 1, work };
  const [cells, met, points, seenMs, stuck] = work;
  return { id, name, atWork: atWork === 1, work: { cells: cells.map(unpackCell), met, points, seenMs, stuck } };
}

const packCell = ({ state, have, need, bestMs, tries, stage, pasted, lateness }: BoardCell): Cell => [
  states.indexOf(state),
  have,
  need,
  bestMs,
  tries,
  stage,
  Number(pasted),
  latenesses.indexOf(lateness),
];

const unpackCell = ([state, have, need, bestMs, tries, stage, pasted, lateness]: Cell): BoardCell => ({
  state: states[state]!,
  have,
  need,
  bestMs,
  tries,
  stage,
  pasted: pasted === 1,
  lateness: latenesses[lateness]!,
});
