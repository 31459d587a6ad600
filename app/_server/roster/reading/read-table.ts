/**
 * Reads people from rows that a spreadsheet or a student system saved, or that someone typed. Nobody is dropped: each
 * row is either a person or headings.
 */
import type { RosterRow } from '../row.ts';
import { holdsAddress, isAddress } from './cells.ts';
import { findColumns, findHeadings } from './columns.ts';
import { headingOf } from './headings.ts';
import { readRow } from './read-row.ts';
import { separate } from './separate.ts';
import type { Separator } from './separate.ts';

export interface TableRead {
  rows: RosterRow[];
  /** Null if the lines have no common columns. Their people are then numbered in order. */
  separator: Separator | null;
  /** The heading row, counted from 1, and whether a title above it was also skipped. */
  headings: { row: number; titled: boolean } | null;
}

/** Skips empty rows and repeated headings, but counts them in the row numbers. */
export function readTable(text: string): TableRead {
  const { rows: cells, numbers, separator } = separate(text);
  const headingRows = findHeadings(cells);
  const [top = -1] = headingRows;
  const headings = columnsNamed(cells[top] ?? []);
  const rows = closeGaps(cells, headings);
  const columns = findColumns(rows, headings);
  // Headings further down start another list, and a person without an address may appear above them.
  const titles = Math.max(0, top < rows.findIndex((row) => row.some(holdsAddress)) ? top : 0);
  const people = rows.map((row, index) =>
    index < titles || headingRows.includes(index) ? [] : readRow(row, columns, separator),
  );
  const isRegular = (row: readonly string[]) =>
    columns !== null && (columns.headed || !row.some(holdsAddress) || isAddress(row[columns.email] ?? ''));
  const regular =
    rows.some((row) => row.length > 1) && rows.every(isRegular) && people.every((found) => found.length <= 1);
  const found = people.flatMap((entries, index) => entries.map((entry) => ({ row: numbers[index]!, ...entry })));
  return {
    rows: regular ? found : found.map((entry, index) => ({ ...entry, row: index + 1 })),
    separator: regular ? separator : null,
    headings: top === -1 ? null : { row: numbers[top]!, titled: titles > 0 },
  };
}

/** "Name, E-mail" names no columns if the lines below use a different separator. */
const columnsNamed = (headings: string[]): string[] =>
  headings.filter((cell) => cell !== '').length > 1 ? headings : [];

/**
 * Without quotation marks, "Lovelace, Ada, ada@example.test" has one more cell than there are headings, so merge the
 * first cells.
 */
function closeGaps(rows: string[][], headings: readonly string[]): string[][] {
  const email = headings.findIndex((cell) => headingOf(cell) === 'email');
  return rows.map((row) => {
    const more = row.length - headings.length;
    const shifted = email > 0 && more > 0 && !isAddress(row[email] ?? '') && isAddress(row[email + more] ?? '');
    return shifted ? [row.slice(0, more + 1).join(', '), ...row.slice(more + 1)] : row;
  });
}
