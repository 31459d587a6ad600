/**
 * Which learners of a cohort's board are shown, and in which order. Pure, and the same on the server, in the browser
 * and in a link.
 */
import { catalogue } from '#content/catalogue.ts';
import { standard } from '#content/standing/standard.ts';
import type { BoardCell, BoardColumn, BoardRow, BoardTable, ColumnSet } from '#server/board/board.ts';

export const shows = ['all', 'stuck', 'late', 'at-work', 'not-started', 'complete'] as const;
export type Show = (typeof shows)[number];

export const columnSets: readonly ColumnSet[] = ['standard', 'variants'];

type Table = Pick<BoardTable, 'columns' | 'rows'>;

export interface ShownColumn extends BoardColumn {
  /** Its place in a row's `cells`. */
  index: number;
}

/** An address may ask for variants that the board does not show apart. It then gets all the columns. */
export function columnsIn(columns: readonly BoardColumn[], set: ColumnSet): ShownColumn[] {
  const all = columns.map((column, index) => ({ ...column, index }));
  const own = all.filter((column) => column.set === set);
  return own.length > 0 ? own : all;
}

/** Every column that a course can have. In a course with points, `met` is their total. */
const columnIds = [
  ...['name', 'met', 'seen'],
  ...standard.map(({ column }) => column.id),
  ...catalogue.map(({ slug, requirement }) => requirement?.column.id ?? slug),
];

export interface BoardView {
  show: Show;
  columns: ColumnSet;
  /** As it was typed. */
  find: string;
  /** Best, fastest, most and latest come first, unless `reversed`. */
  sort: { by: string; reversed: boolean };
}

const findLengthMax = 100;

/** Reads the view from a URL. Missing or invalid parameters get the default: everyone, by name. */
export function viewOf(query: Pick<URLSearchParams, 'get'>): BoardView {
  const sort = query.get('sort') ?? '';
  const by = columnIds.find((id) => id === sort.replace(/^-/, ''));
  return {
    show: shows.find((show) => show === query.get('show')) ?? 'all',
    columns: columnSets.find((set) => set === query.get('columns')) ?? 'standard',
    find: (query.get('find') ?? '').slice(0, findLengthMax),
    sort: { by: by ?? 'name', reversed: by !== undefined && sort.startsWith('-') },
  };
}

/** A view's query, such as `?show=stuck&sort=-seen`. Empty for the default view. */
export function queryOf({ show, columns, find, sort: { by, reversed } }: BoardView): string {
  const query = new URLSearchParams();
  if (show !== 'all') query.set('show', show);
  if (columns !== 'standard') query.set('columns', columns);
  if (find.trim() !== '') query.set('find', find);
  if (by !== 'name' || reversed) query.set('sort', `${reversed ? '-' : ''}${by}`);
  const text = query.toString();
  return text === '' ? '' : `?${text}`;
}

function filtersOf(columns: readonly BoardColumn[], set: ColumnSet): Record<Show, (row: BoardRow) => boolean> {
  const shown = columnsIn(columns, set);
  const needed = columns.filter(({ counts }) => counts).length;
  return {
    all: () => true,
    stuck: ({ work }) => work !== null && work.stuck.length > 0,
    late: ({ work }) => work !== null && shown.some(({ index }) => work.cells[index]!.lateness !== 'not-late'),
    'at-work': ({ atWork }) => atWork,
    'not-started': ({ work }) => work?.seenMs === null,
    complete: ({ work }) => needed > 0 && work?.met === needed,
  };
}

/** How many learners each filter shows, before any search. */
export function countShown({ columns, rows }: Table, set: ColumnSet): Record<Show, number> {
  const filters = filtersOf(columns, set);
  return Object.fromEntries(shows.map((show) => [show, rows.filter(filters[show]).length])) as Record<Show, number>;
}

/** A view's rows in order. `rows` arrive sorted by name, which breaks ties. */
export function rowsOf({ columns, rows }: Table, view: BoardView): readonly BoardRow[] {
  const { by, reversed } = view.sort;
  const words = plain(view.find).split(/\s+/).filter(Boolean);
  const found = rows
    .filter(filtersOf(columns, view.columns)[view.show])
    .filter((row) => words.every((word) => plain(row.name).includes(word)));
  if (by === 'name') return reversed ? found.toReversed() : found;
  const index = columns.findIndex(({ id }) => id === by);
  const ranked = found.map((row) => ({ row, rank: rankOf(row, by, index) }));
  // Learners who do not share their work come last in either direction.
  const [placed, unplaced] = [ranked.filter(({ rank }) => rank !== null), ranked.filter(({ rank }) => rank === null)];
  placed.sort((one, other) => compare(one.rank!, other.rank!) * (reversed ? -1 : 1));
  return [...placed, ...unplaced].map(({ row }) => row);
}

/** Ignores case and accents, so "novak" finds "Novák". */
const plain = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll(/[\p{M}\p{Cf}]/gu, '')
    .toLowerCase();

const stateRanks: Record<BoardCell['state'], number> = { met: 0, 'in-review': 1, partly: 2, open: 3 };

/** Ranks are compared number by number, lowest first. A column that the course no longer has leaves all equal. */
function rankOf({ work }: BoardRow, by: string, index: number): readonly number[] | null {
  if (work === null) return null;
  if (by === 'met') return [-(work.points ?? 0), -work.met];
  if (by === 'seen') return [work.seenMs === null ? 0 : -work.seenMs];
  const cell = work.cells[index];
  return cell ? [stateRanks[cell.state], -cell.have, cell.bestMs ?? Infinity, stageRank(cell), -cell.tries] : [];
}

const stageRank = ({ stage }: BoardCell): number => (stage === 'passed' ? -Infinity : -(stage ?? -1));

function compare(one: readonly number[], other: readonly number[]): number {
  const at = one.findIndex((value, index) => value !== other[index]);
  return at === -1 ? 0 : one[at]! < other[at]! ? -1 : 1;
}
