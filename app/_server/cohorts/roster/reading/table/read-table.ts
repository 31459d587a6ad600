/**
 * Reads people from rows that a spreadsheet or a student system saved, or that someone typed. Nobody is lost: each row
 * is a person, a title or headings, or is set aside with a reason.
 */
import { type Aside, type Choice, columnsMax, type Layout, type ReadRow } from '#contract/roster/row.ts';
import { asideByLabel, asideByName, asideInBody, labelIn, other } from './aside.ts';
import { filledIn, holdsAddress, isAddress } from './cells.ts';
import { type Columns, findColumns } from './columns.ts';
import type { Grid } from './grid.ts';
import { findHeadings, titlesAt } from './heading-row.ts';
import { headingOf, withoutExample } from './headings.ts';
import { type Entry, readRow } from './read-row.ts';

export interface TableRead {
  rows: ReadRow[];
  /** Null if the lines have no common columns. */
  layout: Layout | null;
  /** Whether each row holds one person. If not, the people are numbered in order. */
  regular: boolean;
  /** The heading row, counted from 1, and whether a title above it was also skipped. */
  headings: { row: number; titled: boolean } | null;
}

type Found = Entry & { aside?: Aside };
const setAside = (entries: readonly Entry[], aside: Aside | null): Found[] =>
  entries.map((entry) => (aside ? { ...entry, aside } : entry));

/** Skips empty rows and repeated headings, but counts them in the row numbers. */
export function readTable({ rows: given, numbers, lines, separator }: Grid, choice: Choice): TableRead {
  const cells = given.map(withoutExample);
  const { all, top, guessed } = findHeadings(cells);
  const titles = titlesAt(cells, numbers, top);
  const rows = separator === ',' ? closeGaps(cells, titles) : cells;
  const mark = separator ?? '\t';
  const places = placesOf(rows, all, top);
  const body = rows.filter((_, index) => places[index] === 'body');
  const columns = findColumns(body, titles, choice);
  const headings = top === -1 ? null : { row: numbers[top]!, titled: places[0] === 'title' };
  const layout = columns && layoutOf(body, titles, columns);
  if (columns?.email === null) return { rows: [], layout, regular: true, headings };

  // Above a list's only table, "Instructor" is more likely a field that was left empty.
  const asideOf = columns && asideInBody(body, titles, columns, all.length > 1 ? labelIn(rows[top - 1]) : null);
  const people = rows.map((row, index): Found[] => {
    if (places[index] === 'body') {
      const entries = readRow(row, columns, mark).map((entry) => withSectionsApart(entry, lines));
      const [first] = entries as [Entry];
      const labelled = entries.length === 1 && first.email !== '' ? asideByName(first.name) : null;
      return setAside(entries, asideOf?.(row, first) ?? labelled);
    }
    if (index === top && guessed) return setAside(readRow(row, columns, mark), other('Looks like headings'));
    if (!row.some(holdsAddress)) return [];
    const [entry] = readRow(row, null, mark).filter(({ email }) => email.includes('@'));
    return setAside(entry ? [entry] : [], other(places[index] === 'title' ? 'Above the headings' : 'In another table'));
  });
  const fits = (row: readonly string[]) =>
    typeof columns?.email === 'number' &&
    (columns.certain || !row.some(holdsAddress) || isAddress(row[columns.email] ?? ''));
  const regular = body.some((row) => row.length > 1) && body.every(fits) && people.every(({ length }) => length <= 1);
  const found = people.flatMap((entries, index) => entries.map((entry) => ({ row: numbers[index]!, ...entry })));
  return {
    rows: regular ? found : found.map((entry, index) => ({ ...entry, row: index + 1 })),
    layout: regular || columns?.certain ? layout : null,
    regular,
    headings,
  };
}

/** A cell may have a section on each line, and spaces alone would run them together. */
function withSectionsApart(entry: Entry, lines: Grid['lines']): Entry {
  const sections = entry.section && lines.get(entry.section);
  return sections ? { ...entry, section: sections.join(', ') } : entry;
}

/** Says which rows belong to the table under row `top`. */
function placesOf(
  rows: readonly string[][],
  all: readonly number[],
  top: number,
): ('title' | 'headings' | 'body' | 'elsewhere')[] {
  const meaning = (index: number) => JSON.stringify(rows[index]!.filter(Boolean).map(headingOf));
  // A list that begins with several people has no title, and its headings start a second list.
  const isPerson = (row: readonly string[] = []) =>
    row.length === rows[top]?.length &&
    row.some((cell, at) => isAddress(cell) && headingOf(rows[top]![at]!).kind === 'email') &&
    row.every((cell) => cell !== '' && !cell.includes(':') && asideByLabel(cell) === null);
  const untitled = isPerson(rows[0]) && isPerson(rows[1]);
  const isHeadings = new Set(all);
  let place: 'title' | 'body' | 'elsewhere' = top === -1 || untitled ? 'body' : 'title';
  return rows.map((row, index) => {
    if (!isHeadings.has(index) || (place === 'title' && index < top)) return place;
    const isLine = row.filter(Boolean).length < 2 || rows[top]!.filter(Boolean).length < 2;
    place = isLine || meaning(index) === meaning(top) ? 'body' : 'elsewhere';
    return 'headings';
  });
}

function layoutOf(
  body: readonly string[][],
  titles: readonly string[],
  { name, email, studentId, username, section, rivals }: Columns,
): Layout {
  const people = body.filter((row) => row.some(holdsAddress));
  const columns = Array.from({ length: columnsMax }, (_, at) => ({
    at,
    heading: (titles[at] ?? '').slice(0, 80),
    sample: (filledIn(people, at).find((cell) => !rivals.includes(at) || holdsAddress(cell)) ?? '').slice(0, 80),
  }));
  const taken = { name, email, studentId, username, section };
  const isTaken = (at: number) => Object.values(taken).flat().includes(at);
  return { columns: columns.filter(({ at, sample }) => sample !== '' || isTaken(at)), taken, rivals };
}

/**
 * Without quotation marks, "Lovelace, Ada, ada@example.test" has one more cell than there are headings, so merge the
 * name's cells.
 */
function closeGaps(rows: string[][], titles: readonly string[]): string[][] {
  const kinds = titles.map((title) => headingOf(title).kind);
  const email = kinds.indexOf('email');
  const name = Math.max(
    0,
    kinds.slice(0, email).findIndex((kind) => kind === 'name' || kind === 'full'),
  );
  return rows.map((row) => {
    const more = row.length - titles.length;
    const shifted = email > 0 && more > 0 && !isAddress(row[email] ?? '') && isAddress(row[email + more] ?? '');
    return shifted ? row.toSpliced(name, more + 1, row.slice(name, name + more + 1).join(', ')) : row;
  });
}
