/**
 * The board's rows on their way to the browser, as tuples in one text, so that React does not walk through thousands of
 * objects. What many rows have in common is sent once. Pure.
 */
import type { StuckWords } from '#content/trouble/stuck-words.ts';
import type { BoardCell, BoardRow, BoardWork } from '#server/summaries/board/board.ts';

/** A large cohort's cells have only a few dozen of these. */
type Result = Omit<BoardCell, 'tries' | 'bestMs'>;

/** `result`, `stuck` and `section` are places in the lists of `Packed`. */
type Cell = [result: number, tries: number, bestMs?: number];
type Work = [cells: Cell[], met: number, points: number, seenMs: number | null, ...stuck: number[]];
/** Zero stands for false. */
type Row = [
  id: string,
  name: string,
  section: number,
  left: number,
  atWork: number,
  examsOnly: number,
  work: Work | null,
];

interface Packed {
  rows: Row[];
  results: Result[];
  reasons: StuckWords[];
  sections: BoardRow['section'][];
}

/** Collects one value per key. */
function distinct<Value>(keyOf: (value: Value) => string | null) {
  const values: Value[] = [];
  const places = new Map<string | null, number>();
  const placeOf = (value: Value): number => {
    const key = keyOf(value);
    return places.get(key) ?? places.set(key, values.push(value) - 1).get(key)!;
  };
  return { values, placeOf };
}

const keyOfResult = ({
  state,
  points,
  adjusted,
  missing,
  lateness,
  have,
  pasted,
  stage,
  hidden,
  exam,
}: Result): string =>
  `${state} ${points} ${adjusted} ${missing.join()} ${lateness} ${have} ${pasted} ${stage} ${hidden} ${exam?.words} ${exam?.hasPoints}`;

export function packRows(rows: readonly BoardRow[]): string {
  const results = distinct<BoardCell>(keyOfResult);
  const reasons = distinct<StuckWords>(({ why }) => why);
  const sections = distinct<BoardRow['section']>((section) => section);
  const packCell = (cell: BoardCell): Cell =>
    cell.bestMs === null ? [results.placeOf(cell), cell.tries] : [results.placeOf(cell), cell.tries, cell.bestMs];
  const packed = rows.map(({ id, name, section, left, atWork, examsOnly, work }): Row => [
    id,
    name,
    sections.placeOf(section),
    Number(left),
    Number(atWork),
    Number(examsOnly === true),
    work && [work.cells.map(packCell), work.met, work.points, work.seenMs, ...work.stuck.map(reasons.placeOf)],
  ]);
  return JSON.stringify({
    rows: packed,
    results: results.values.map(({ tries: _tries, bestMs: _bestMs, ...result }) => result),
    reasons: reasons.values,
    sections: sections.values,
  } satisfies Packed);
}

export function unpackRows(text: string): BoardRow[] {
  const { rows, results, reasons, sections } = JSON.parse(text) as Packed;
  const unpackCell = ([result, tries, bestMs]: Cell): BoardCell => {
    const { state, points, adjusted, missing, lateness, have, pasted, stage, hidden, exam } = results[result]!;
    return {
      state,
      points,
      adjusted,
      missing,
      lateness,
      have,
      pasted,
      stage,
      hidden,
      exam,
      tries,
      bestMs: bestMs ?? null,
    };
  };
  const unpackWork = ([cells, met, points, seenMs, ...stuck]: Work): BoardWork => ({
    cells: cells.map(unpackCell),
    met,
    points,
    seenMs,
    stuck: stuck.map((place) => reasons[place]!),
  });
  return rows.map(([id, name, section, left, atWork, examsOnly, work]) => ({
    id,
    name,
    section: sections[section] ?? null,
    left: left === 1,
    atWork: atWork === 1,
    examsOnly: examsOnly === 1 || undefined,
    work: work && unpackWork(work),
  }));
}
