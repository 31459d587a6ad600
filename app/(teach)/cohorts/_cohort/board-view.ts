/**
 * Which learners of a cohort's board are shown, and in which order. Pure, and the same on the server, in the browser
 * and in a link.
 */
import { variants } from '../../../../content/catalogue.ts';
import { standard } from '../../../../content/standing/standard.ts';
import type { BoardCell, BoardRow } from '../../../_server/cohort/board.ts';

export const shows = ['all', 'stuck', 'late', 'at-work', 'complete'] as const;
export type Show = (typeof shows)[number];

/** There is no room for both, so the board shows either the requirements or the variants. */
export const columnSets = ['standard', 'variants'] as const;
export type ColumnSet = (typeof columnSets)[number];

export interface WorkColumn {
  id: string;
  title: string;
  /** The requirement's or the variant's whole title. */
  hint: string;
  set: ColumnSet;
  /** Its place in a board's `dues`, and its number in a row's `late`. */
  index: number;
}

const workColumns: readonly WorkColumn[] = [
  ...standard.map(({ column, title }) => ({ ...column, hint: title, set: 'standard' as const })),
  ...variants.map(({ slug, shortTitle, title }) => ({
    id: slug,
    title: shortTitle,
    hint: title,
    set: 'variants' as const,
  })),
].map((column, index) => ({ ...column, index }));

export const columnsIn = (set: ColumnSet): WorkColumn[] => workColumns.filter((column) => column.set === set);

type Work = NonNullable<BoardRow['work']>;

export const cellIn = ({ cells, variants }: Work, { index }: WorkColumn): BoardCell =>
  cells[index] ?? variants[index - cells.length]!;

const columnIds = ['name', ...workColumns.map(({ id }) => id), 'met', 'seen'] as const;
export type Column = (typeof columnIds)[number];

export interface BoardView {
  show: Show;
  columns: ColumnSet;
  /** As it was typed. */
  find: string;
  /** Best, fastest, most and latest come first, unless `reversed`. */
  sort: { by: Column; reversed: boolean };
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

const isShown: Record<Show, (row: BoardRow, columns: ColumnSet) => boolean> = {
  all: () => true,
  stuck: ({ work }) => work !== null && work.stuck.length > 0,
  late: ({ work }, columns) => work !== null && work.late.some((index) => workColumns[index]?.set === columns),
  'at-work': ({ atWork }) => atWork,
  complete: ({ work }) => work !== null && work.met === work.cells.length,
};

/** How many learners each filter shows, before any search. */
export function countShown(rows: readonly BoardRow[], columns: ColumnSet): Record<Show, number> {
  const counts = shows.map((show) => [show, rows.filter((row) => isShown[show](row, columns)).length]);
  return Object.fromEntries(counts) as Record<Show, number>;
}

/** A view's rows in order. `rows` arrive sorted by name, which breaks ties. */
export function rowsOf(rows: readonly BoardRow[], { show, columns, find, sort }: BoardView): readonly BoardRow[] {
  const words = plain(find).split(/\s+/).filter(Boolean);
  const found = rows.filter(
    (row) => isShown[show](row, columns) && words.every((word) => plain(row.name).includes(word)),
  );
  if (sort.by === 'name') return sort.reversed ? found.toReversed() : found;
  const { by, reversed } = sort;
  const ranked = found.map((row) => ({ row, rank: rankOf(row, by) }));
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

/** Ranks are compared number by number, lowest first. */
function rankOf({ work }: BoardRow, by: Exclude<Column, 'name'>): readonly number[] | null {
  if (work === null) return null;
  if (by === 'met') return [-work.met];
  if (by === 'seen') return [work.seenMs === null ? 0 : -work.seenMs];
  const cell = cellIn(
    work,
    workColumns.find(({ id }) => id === by)!,
  );
  return [stateRanks[cell.state], -cell.have, cell.bestMs ?? Infinity, -cell.tries];
}

function compare(one: readonly number[], other: readonly number[]): number {
  const at = one.findIndex((value, index) => value !== other[index]);
  return at === -1 ? 0 : one[at]! < other[at]! ? -1 : 1;
}
