/**
 * Which learners of a cohort's board are shown, and in which order. Pure, and the same on the server, in the browser
 * and in a link.
 */
import { standard } from '../../../../content/standing/standard.ts';
import type { BoardCell, BoardRow } from '../../../_server/cohort/board.ts';

export const shows = ['all', 'stuck', 'late', 'at-work', 'complete'] as const;
export type Show = (typeof shows)[number];

/** The requirement columns and their headings, in the standard's order. */
export const requirementColumns = standard.map(({ column }) => column);

const columnIds = ['name', ...requirementColumns.map(({ id }) => id), 'met', 'seen'] as const;
export type Column = (typeof columnIds)[number];

export interface BoardView {
  show: Show;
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
    find: (query.get('find') ?? '').slice(0, findLengthMax),
    sort: { by: by ?? 'name', reversed: by !== undefined && sort.startsWith('-') },
  };
}

/** A view's query, such as `?show=stuck&sort=-seen`. Empty for the default view. */
export function queryOf({ show, find, sort: { by, reversed } }: BoardView): string {
  const query = new URLSearchParams();
  if (show !== 'all') query.set('show', show);
  if (find.trim() !== '') query.set('find', find);
  if (by !== 'name' || reversed) query.set('sort', `${reversed ? '-' : ''}${by}`);
  const text = query.toString();
  return text === '' ? '' : `?${text}`;
}

const isShown: Record<Show, (row: BoardRow) => boolean> = {
  all: () => true,
  stuck: ({ work }) => work !== null && work.stuck.length > 0,
  late: ({ work }) => work !== null && work.late.length > 0,
  'at-work': ({ atWork }) => atWork,
  complete: ({ work }) => work !== null && work.met === work.cells.length,
};

/** How many learners each filter shows, before any search. */
export const countShown = (rows: readonly BoardRow[]): Record<Show, number> => ({
  all: rows.length,
  stuck: rows.filter(isShown.stuck).length,
  late: rows.filter(isShown.late).length,
  'at-work': rows.filter(isShown['at-work']).length,
  complete: rows.filter(isShown.complete).length,
});

/** A view's rows in order. `rows` arrive sorted by name, which breaks ties. */
export function rowsOf(rows: readonly BoardRow[], { show, find, sort }: BoardView): readonly BoardRow[] {
  const words = plain(find).split(/\s+/).filter(Boolean);
  const found = rows.filter((row) => isShown[show](row) && words.every((word) => plain(row.name).includes(word)));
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
  const cell = work.cells[requirementColumns.findIndex(({ id }) => id === by)];
  return cell ? [stateRanks[cell.state], -cell.have, cell.bestMs ?? Infinity, -cell.tries] : null;
}

function compare(one: readonly number[], other: readonly number[]): number {
  const at = one.findIndex((value, index) => value !== other[index]);
  return at === -1 ? 0 : one[at]! < other[at]! ? -1 : 1;
}
