/**
 * The board's rows on their way to the browser, as tuples in one text, so that React does not walk through thousands of
 * objects. What many rows have in common is sent once. Pure.
 */
import type { StuckWords } from '#content/trouble/stuck-words.ts';
import type { BoardCell, BoardRow, BoardWork } from '#server/summaries/board/board.ts';

/** `cells`, `stuck` and `status` are places in the lists of `Packed`. */
type Work = [
  cells: number[],
  met: number,
  points: number,
  seenMs: number | null,
  behind: string | 0,
  ...stuck: number[],
];
type Row = [id: string, name: string, status: number, work: Work | null];
type Status = Omit<BoardRow, 'id' | 'name' | 'work'>;

interface Packed {
  rows: Row[];
  /** A large cohort has only a few dozen different ones. */
  results: BoardCell[];
  reasons: StuckWords[];
  statuses: Status[];
}

/** Collects one value per key. */
function distinct<Value>(keyOf: (value: Value) => string) {
  const values: Value[] = [];
  const places = new Map<string, number>();
  const placeOf = (value: Value): number => {
    const key = keyOf(value);
    return places.get(key) ?? places.set(key, values.push(value) - 1).get(key)!;
  };
  return { values, placeOf };
}

function keyOfCell(cell: BoardCell): string {
  const { state, points, adjusted, missing, lateness, outside, hidden, exempt, untimed, exam } = cell;
  const grade = `${state} ${points} ${adjusted} ${missing.join()} ${lateness} ${outside}`;
  return `${grade} ${hidden} ${exempt} ${untimed} ${exam?.words} ${exam?.hasPoints}`;
}

export function packRows(rows: readonly BoardRow[]): string {
  const results = distinct<BoardCell>(keyOfCell);
  const reasons = distinct<StuckWords>(({ why }) => why);
  const statuses = distinct<Status>(JSON.stringify);
  const packWork = ({ cells, met, points, seenMs, behind, stuck }: BoardWork): Work => [
    cells.map(results.placeOf),
    met,
    points,
    seenMs,
    behind ?? 0,
    ...stuck.map(reasons.placeOf),
  ];
  const packed: Packed = {
    rows: rows.map(({ id, name, work, ...status }) => [id, name, statuses.placeOf(status), work && packWork(work)]),
    results: results.values,
    reasons: reasons.values,
    statuses: statuses.values,
  };
  return JSON.stringify(packed);
}

export function unpackRows(text: string): BoardRow[] {
  const { rows, results, reasons, statuses } = JSON.parse(text) as Packed;
  const unpackWork = ([cells, met, points, seenMs, behind, ...stuck]: Work): BoardWork => ({
    cells: cells.map((place) => results[place]!),
    behind: behind || null,
    met,
    points,
    seenMs,
    stuck: stuck.map((place) => reasons[place]!),
  });
  return rows.map(([id, name, status, work]) => ({ id, name, ...statuses[status]!, work: work && unpackWork(work) }));
}
