/** Finds the columns that hold people, by their headings or else by their contents. */
import { bareAddress, holdsAddress, isAddress } from './cells.ts';
import { headingOf, isAllHeadings, isHeading } from './headings.ts';
import type { Heading } from './headings.ts';

export interface Columns {
  email: number;
  /** The columns that form a name, in spoken order: either one column, or given name, particle and family name. */
  name: { whole: number } | { given: number | null; particle: number | null; family: number | null };
  /** Whether the headings identified these columns. */
  headed: boolean;
  /** Columns that hold someone else's address, such as a tutor's. */
  others: ReadonlySet<number>;
  /** Columns with a heading. If a row already has the person's address, an address in one of these is only a note. */
  labelled: ReadonlySet<number>;
}

/** Columns beyond this are not searched. A list of addresses on one line has a column per person. */
const widthMax = 100;

/**
 * `headings` is the heading row, if any. Returns null if neither the headings nor a cell with just an address
 * identifies the columns.
 */
export function findColumns(rows: readonly string[][], headings: readonly string[]): Columns | null {
  const width = rows.reduce((most, row) => Math.min(widthMax, Math.max(most, row.length)), 0);
  const counts = Array.from({ length: width }, (_, column) => distinct(rows, column, isAddress));
  const kinds = headings.map(headingOf);
  const addressed = counts.map((_, column) => (kinds[column] === 'email' ? distinct(rows, column, holdsAddress) : 0));
  const stands = Math.max(0, ...counts) > 0;
  if (!stands && !kinds.includes('email')) return null;
  const told = Math.max(...addressed) > 0;
  const headed = headings.length > 0 && (told || !stands || !kinds.includes('email'));
  const email = told ? best(addressed) : stands ? best(counts) : kinds.indexOf('email');
  const people = rows.filter((row) => isAddress(row[email] ?? ''));
  const name = (headed ? nameByHeadings(kinds) : null) ?? nameByCells(people, width, email);
  const others = counts.flatMap((_, column) =>
    column !== email && (headed ? kinds[column] === 'email' : isShared(people, column)) ? [column] : [],
  );
  const labelled = headings.flatMap((heading, column) => (headed && heading !== '' ? [column] : []));
  return { email, name, headed, others: new Set(others), labelled: new Set(labelled) };
}

/** Finds rows that hold headings and no people. Rows with the most recognised headings come first. */
export function findHeadings(rows: readonly string[][]): number[] {
  const first = rows.findIndex((row) => row.some(holdsAddress));
  // "Ann Lee; by e-mail" has the word in a column without addresses.
  const isAddressed = (column: number) => rows.some((row) => holdsAddress(row[column] ?? ''));
  const isAbove = (row: readonly string[]) =>
    row.some((cell, column) => isHeading(cell) && (headingOf(cell) !== 'email' || isAddressed(column)));
  return rows
    .flatMap((row, index) => (isAllHeadings(row) || (index < first && isAbove(row)) ? [index] : []))
    .toSorted((one, other) => known(rows[other]!) - known(rows[one]!));
}

const known = (row: readonly string[]): number => new Set(row.map(headingOf)).size;

function nameByHeadings(headings: readonly (Heading | null)[]): Columns['name'] | null {
  const at = (heading: Heading) => (headings.includes(heading) ? headings.indexOf(heading) : null);
  const [given, family, name, full] = [at('given'), at('family'), at('name'), at('full')];
  const parts = { given: given ?? name, particle: at('particle'), family: family ?? name };
  if (given !== null && family !== null) return parts;
  if (full !== null) return { whole: full };
  if ((given ?? family) !== null) return parts;
  return name === null ? null : { whole: name };
}

/**
 * A name column has letters, no digits, and mostly distinct values. An adjacent second column of single words is the
 * other half of the name.
 */
function nameByCells(rows: readonly string[][], width: number, email: number): Columns['name'] {
  const isName = (cell: string) => /\p{L}/u.test(cell) && !/[\d@]/.test(cell);
  const counts = Array.from({ length: width }, (_, column) => (column === email ? 0 : distinct(rows, column, isName)));
  const most = Math.max(0, ...counts);
  const enough = (column: number) => (counts[column] ?? 0) > most * 0.6;
  const first = counts.findIndex((_, column) => enough(column));
  // A value that most rows share names a group, not a person.
  if (most <= rows.filter((row) => isName(row[first] ?? '')).length / 2)
    return { given: null, particle: null, family: null };
  const single = rows.filter((row) => !/[\s,]/.test(row[first] ?? '')).length > rows.length / 2;
  return single && enough(first + 1) ? { given: first, particle: null, family: first + 1 } : { whole: first };
}

/** One address that appears next to several people's is their tutor's. */
function isShared(people: readonly string[][], column: number): boolean {
  const beside = people.filter((row) => isAddress(row[column] ?? '')).length;
  return beside > 2 && distinct(people, column, isAddress) <= beside / 2;
}

const distinct = (rows: readonly string[][], column: number, is: (cell: string) => boolean): number =>
  new Set(
    rows
      .map((row) => row[column] ?? '')
      .filter(is)
      .map((cell) => bareAddress(cell).toLowerCase()),
  ).size;

const best = (counts: readonly number[]): number => counts.indexOf(Math.max(...counts));
