/** Finds the rows that hold headings: by their words if it can, and otherwise by their shape. */
import { columnsMax } from '#contract/roster/row.ts';
import { labelIn } from './aside.ts';
import { filledIn, holdsAddress, isAddress, maybeAddress, mostly, plain, plainWords, wordSet } from './cells.ts';
import { headingOf, isAllHeadings, isHeading } from './headings.ts';

type Rows = readonly string[][];

export interface HeadingRows {
  /** The index of every row of headings, in order. A list may repeat them, or hold several tables. */
  all: number[];
  /** The one that heads the most people, or -1. */
  top: number;
  /** Whether only its shape gave it away, so that it may be a person after all. */
  guessed: boolean;
}

export function findHeadings(rows: Rows): HeadingRows {
  const addressed = rows.map((row) => row.some(holdsAddress));
  const width = rows.reduce((most, row) => Math.min(columnsMax, Math.max(most, row.length)), 0);
  const counts = Array.from({ length: width }, (_, column) => filledIn(rows, column).filter(holdsAddress).length);
  const column = counts.indexOf(Math.max(...counts));
  const first = rows.findIndex((row) => isAddress(row[column] ?? ''));
  const lastAbove = first === -1 ? addressed.indexOf(true) : first;
  // "Ann Lee; by e-mail" has the word in a column without addresses.
  const names = (cell: string, at: number) => isHeading(cell) && (headingOf(cell).kind !== 'email' || counts[at]! > 0);
  const isWorded = (row: readonly string[], index: number) =>
    isAllHeadings(row) || row.slice(0, width).filter(names).length >= (index < lastAbove ? 1 : 2);
  const worded = rows.flatMap((row, index) => (!addressed[index] && isWorded(row, index) ? index : []));
  const isTold = worded.some((index) => (rows[index]![column] ?? '') !== '' || isAllHeadings(rows[index]!));
  const shaped = isTold ? -1 : byShape(rows, column, first);
  if (shaped !== -1)
    return {
      all: [...worded.filter((index) => index > first), shaped].toSorted((one, other) => one - other),
      top: shaped,
      guessed: headingOf(rows[shaped]![column]!).kind !== 'email',
    };
  return { all: worded, top: topOf(rows, worded, addressed), guessed: false };
}

/** Equal headings count together, because a printed list repeats them on each page. */
function topOf(rows: Rows, found: readonly number[], addressed: readonly boolean[]): number {
  const tables = Map.groupBy(found.entries(), ([, index]) => rows[index]!.join('\t'));
  const weighed = [...tables.values()].map((parts) => {
    const index = parts[0]![1];
    const people = parts.flatMap(([which, start]) => addressed.slice(start, found[which + 1]).filter(Boolean));
    const headings = rows[index]!.map(headingOf);
    // A table of instructors or a waiting list may be longer than a small class.
    const isOthers = headings.every(({ kind, whose }) => whose === 'other' || kind === null || kind === 'email');
    const isAside =
      (isOthers && headings.some(({ whose }) => whose === 'other')) ||
      parts.every(([, start]) => labelIn(rows[start - 1]));
    return {
      index,
      people: Math.min(people.length, isAside ? 0.5 : Infinity),
      known: new Set(headings.map(({ kind }) => kind)).size,
    };
  });
  return weighed.toSorted((one, other) => other.people - one.people || other.known - one.known)[0]?.index ?? -1;
}

/** What people write where they have no address. */
const noAddress = wordSet(`no none not na nil null unknown missing tbd tba tbc pending later ask asked needs by via
  without wrong invalid keine kein fehlt unbekannt aucun aucune pas inconnu sin ninguno pendiente`);

/** Headings have a word above a column of addresses, and resemble nothing else below them. The widest such row wins. */
function byShape(rows: Rows, column: number, first: number): number {
  const below = rows.slice(first, first + 200).filter((row) => isAddress(row[column] ?? ''));
  const isAlike = (cell: string, at: number) =>
    cell !== '' &&
    (below.some((row) => row[at] === cell) ||
      (/\d{3}/.test(cell) && mostly(filledIn(below, at), (one) => one.length === cell.length)));
  const fits = (row: readonly string[]) => {
    const cell = row[column] ?? '';
    if (!/\p{L}/u.test(cell) || row.some(holdsAddress) || maybeAddress(cell)) return false;
    const words = plainWords(cell);
    if (noAddress.has(words[0]!) || noAddress.has(plain(cell)) || words.includes('at')) return false;
    // "Ann Lee; alee" lacks only its domain.
    const beside = row.toSpliced(column, 1).flatMap(plainWords);
    const isLogin = /^[a-z\d._-]+$/.test(cell) && beside.some((word) => word.length > 2 && cell.includes(word));
    // A lone word may as well be someone's name.
    const isWide = beside.length > 0 && mostly(below, ({ length }) => length > 1);
    return (isWide || headingOf(cell).kind === 'email') && !isLogin && !row.some(isAlike);
  };
  const widths = rows.slice(0, Math.max(0, first)).map((row) => (fits(row) ? row.filter(Boolean).length : 0));
  const widest = Math.max(0, ...widths);
  return widest === 0 ? -1 : widths.lastIndexOf(widest);
}

/**
 * The headings in row `top`, completed from the row above if they take two. A cell that spans both rows has its text in
 * the upper one, and so has "Parent" above a second "Email".
 */
export function titlesAt(rows: Rows, numbers: readonly number[], top: number): string[] {
  const upper = rows[top - 1] ?? [];
  const lower = rows[top] ?? [];
  // "Name, E-mail" names no columns if the lines below use a different separator.
  if (lower.filter(Boolean).length < 2) return [];
  if (numbers[top - 1] !== numbers[top]! - 1 || upper.filter(Boolean).length < 2 || upper.some(holdsAddress))
    return lower;
  return Array.from({ length: Math.max(upper.length, lower.length) }, (_, at) => {
    const cell = lower[at] ?? '';
    if (cell === '') return upper[at] ?? '';
    const twice = lower.indexOf(cell) !== lower.lastIndexOf(cell);
    return twice ? `${upper.slice(0, at + 1).findLast(Boolean) ?? ''} ${cell}`.trim() : cell;
  });
}
