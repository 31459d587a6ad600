/**
 * Which learners of a cohort's board are shown, and in which order. Pure, and the same on the server, in the browser
 * and in a link.
 */
import { listsSection, sectionsAmong } from '#contract/roster/sections.ts';
import type { BoardCell, BoardColumn, BoardRow, BoardTable } from '#server/summaries/board/board.ts';

export const shows = ['all', 'stuck', 'late', 'at-work', 'not-started', 'complete'] as const;
export type Show = (typeof shows)[number];

/** Every board has these. Released addresses call the total of points `met`. */
const fixedColumns = ['name', 'met', 'seen'];

export interface BoardView {
  show: Show;
  /** Empty for every section. */
  section: string;
  /** As it was typed. */
  find: string;
  /** Best, most and latest come first, unless `reversed`. */
  sort: { by: string; reversed: boolean };
}

const findLengthMax = 100;
/** More than any roster's. */
const sectionLengthMax = 1000;

/** Reads the view from a URL. Missing or invalid parameters get the default: everyone, by name. */
export function viewOf(query: Pick<URLSearchParams, 'get'>, columns: readonly Pick<BoardColumn, 'id'>[]): BoardView {
  const sort = query.get('sort') ?? '';
  const by = [...fixedColumns, ...columns.map(({ id }) => id)].find((id) => id === sort.replace(/^-/, ''));
  return {
    show: shows.find((show) => show === query.get('show')) ?? 'all',
    section: (query.get('section') ?? '').slice(0, sectionLengthMax),
    find: (query.get('find') ?? '').slice(0, findLengthMax),
    sort: { by: by ?? 'name', reversed: by !== undefined && sort.startsWith('-') },
  };
}

/** A view's query, such as `?show=stuck&sort=-seen`. Empty for the default view. */
export function queryOf({ show, section, find, sort: { by, reversed } }: BoardView): string {
  const query = new URLSearchParams();
  if (show !== 'all') query.set('show', show);
  if (section !== '') query.set('section', section);
  if (find.trim() !== '') query.set('find', find);
  if (by !== 'name' || reversed) query.set('sort', `${reversed ? '-' : ''}${by}`);
  const text = query.toString();
  return text === '' ? '' : `?${text}`;
}

/** The sections that have a row. An address may have `chosen` one that would not otherwise be on offer. */
export function sectionsOf(rows: readonly BoardRow[], chosen = ''): string[] {
  const cells = rows.map(({ section }) => section);
  return sectionsAmong(cells, cells.some((cell) => listsSection(cell, chosen)) ? [chosen] : []);
}

/** An address may name a section that the roster no longer has. It then gets everyone. */
export function inSection(rows: readonly BoardRow[], section: string): readonly BoardRow[] {
  const own = rows.filter((row) => listsSection(row.section, section));
  return own.length > 0 ? own : rows;
}

export const hasNotStarted = ({ left, examsOnly, work }: BoardRow): boolean =>
  !left && !examsOnly && work?.seenMs === null;

function filtersOf(columns: readonly BoardColumn[]): Record<Show, (row: BoardRow) => boolean> {
  const needed = columns.filter(({ counts }) => counts).length;
  return {
    all: () => true,
    stuck: ({ work }) => work !== null && (work.stuck.length > 0 || work.behind !== null),
    late: ({ work }) => work !== null && work.cells.some(({ lateness }) => lateness !== 'not-late'),
    'at-work': ({ atWork }) => atWork,
    'not-started': hasNotStarted,
    complete: ({ work }) => needed > 0 && work?.met === needed,
  };
}

/** How many learners each filter shows in a section, before any search. */
export function countShown({ columns, rows }: BoardTable, section: string): Record<Show, number> {
  const filters = filtersOf(columns);
  const here = inSection(rows, section);
  return Object.fromEntries(shows.map((show) => [show, here.filter(filters[show]).length])) as Record<Show, number>;
}

/** A view's rows in order. `rows` arrive sorted by name, which breaks ties. */
export function rowsOf({ columns, rows }: BoardTable, view: BoardView): readonly BoardRow[] {
  const { by, reversed } = view.sort;
  const finds = searchFor(view.find);
  const found = inSection(rows, view.section)
    .filter(filtersOf(columns)[view.show])
    .filter(({ name }) => finds(name));
  if (by === 'name') return reversed ? found.toReversed() : found;
  const index = columns.findIndex(({ id }) => id === by);
  const ranked = found.map((row) => ({ row, rank: rankOf(row, by, index) }));
  // Learners who do not share their work come last in either direction.
  const placed = ranked.filter(({ rank }) => rank !== null);
  const unplaced = ranked.filter(({ rank }) => rank === null);
  placed.sort((one, other) => compare(one.rank!, other.rank!) * (reversed ? -1 : 1));
  return [...placed, ...unplaced].map(({ row }) => row);
}

/** Ignores case and accents, so "novak" finds "Novák". */
const plain = (text: string): string =>
  text
    .normalize('NFD')
    .replaceAll(/[\p{M}\p{Cf}]/gu, '')
    .toLowerCase();

/** Finds the texts that have every typed word. */
export function searchFor(typed: string): (text: string) => boolean {
  const words = plain(typed).split(/\s+/).filter(Boolean);
  return (text) => words.every((word) => plain(text).includes(word));
}

const stateRanks: Record<BoardCell['state'], number> = {
  met: 0,
  'in-review': 1,
  returned: 2,
  'no-sentence': 3,
  open: 4,
};

/** Ranks are compared number by number, lowest first. A column that the course no longer has leaves all equal. */
function rankOf({ work }: BoardRow, by: string, index: number): readonly number[] | null {
  if (work === null) return null;
  if (by === 'met') return [-work.points, -work.met];
  if (by === 'seen') return [work.seenMs === null ? 0 : -work.seenMs];
  const cell = work.cells[index];
  if (cell === undefined) return [];
  if (cell.hidden || cell.exempt) return null;
  return [-cell.points, stateRanks[cell.state], cell.missing.length];
}

function compare(one: readonly number[], other: readonly number[]): number {
  const at = one.findIndex((value, index) => value !== other[index]);
  return at === -1 ? 0 : one[at]! < other[at]! ? -1 : 1;
}
