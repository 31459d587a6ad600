/**
 * The board's rows on their way to the browser, as tuples in one text, so that React does not walk through thousands of
 * objects. What many rows have in common is sent once. Pure.
 */
import type { StuckWords } from '#content/trouble/stuck-words.ts';
import type { BoardCell, BoardRow, BoardWork } from '#server/summaries/board/board.ts';

/** `cells`, `stuck` and `section` are places in the lists of `Packed`. */
type Work = [
  cells: number[],
  met: number,
  points: number,
  seenMs: number | null,
  behind: string | 0,
  ...stuck: number[],
];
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
  /** A large cohort has only a few dozen different ones. */
  results: BoardCell[];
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

const keyOfCell = ({ state, points, adjusted, missing, lateness, outside, hidden, exam }: BoardCell): string =>
  `${state} ${points} ${adjusted} ${missing.join()} ${lateness} ${outside} ${hidden} ${exam?.words} ${exam?.hasPoints}`;

export function packRows(rows: readonly BoardRow[]): string {
  const results = distinct<BoardCell>(keyOfCell);
  const reasons = distinct<StuckWords>(({ why }) => why);
  const sections = distinct<BoardRow['section']>((section) => section);
  const packWork = ({ cells, met, points, seenMs, behind, stuck }: BoardWork): Work => [
    cells.map(results.placeOf),
    met,
    points,
    seenMs,
    behind ?? 0,
    ...stuck.map(reasons.placeOf),
  ];
  const packed = rows.map(({ id, name, section, left, atWork, examsOnly, work }): Row => [
    id,
    name,
    sections.placeOf(section),
    Number(left),
    Number(atWork),
    Number(examsOnly === true),
    work && packWork(work),
  ]);
  return JSON.stringify({
    rows: packed,
    results: results.values,
    reasons: reasons.values,
    sections: sections.values,
  } satisfies Packed);
}

export function unpackRows(text: string): BoardRow[] {
  const { rows, results, reasons, sections } = JSON.parse(text) as Packed;
  const unpackWork = ([cells, met, points, seenMs, behind, ...stuck]: Work): BoardWork => ({
    cells: cells.map((place) => results[place]!),
    behind: behind || null,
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
