/** Splits text into rows and cells, and detects the separator. */
import Papa from 'papaparse';
import { isAddress, isBlank } from './cells.ts';
import { type Grid, gridOf, type Separator } from './grid.ts';
import { isHeading } from './headings.ts';

const separators: readonly Separator[] = ['\t', ';', ',', '|'];

/** `text` must use only LF line endings. Picks the separator that leaves the most addresses in cells of their own. */
export function separate(text: string): Grid {
  // Excel's separator line, which Excel neither shows nor counts.
  const [line, told] = /^sep=(.)\n/i.exec(text) ?? ['', ''];
  const rest = text.slice(line.length);
  const known = separators.filter((separator) => separator === told);
  const tries = (known.length > 0 ? known : separators).map((separator) => parse(rest, separator));
  return tries.reduce((best, next) => (standing(next.rows) > standing(best.rows) ? next : best));
}

function parse(text: string, separator: Separator): Grid {
  const { data, errors } = Papa.parse<string[]>(text, { delimiter: separator, newline: '\n' });
  // A lone quotation mark would swallow the following rows, and a mail program's `"Hopper, Grace" <grace@…>` is not
  // CSV.
  const broken = errors.some(({ type }) => type === 'Quotes');
  const split = (line: string) => (isBlank(line) ? [] : splitLine(line, separator).map(({ cell }) => cell));
  return gridOf(broken ? text.split('\n').map(split) : data, separator);
}

/**
 * Splits at any of `marks` outside quotation marks, and reports which mark preceded each cell. A lone quotation mark is
 * an ordinary character.
 */
export function splitLine(line: string, marks: string): { cell: string; mark: string }[] {
  const cells = [{ cell: '', mark: '' }];
  for (const [piece] of line.matchAll(/"[^"]*"|[^]/gu))
    if (marks.includes(piece)) cells.push({ cell: '', mark: piece });
    else cells.at(-1)!.cell += piece;
  return cells.map(({ cell, mark }) => ({ cell: unquote(cell.trim()), mark }));
}

function unquote(cell: string): string {
  const inner = cell.slice(1, -1).replaceAll('""', '\0');
  const quoted = cell.length > 1 && cell.startsWith('"') && cell.endsWith('"') && !inner.includes('"');
  return quoted ? inner.replaceAll('\0', '"') : cell;
}

/**
 * Scores a split by how many rows have an address in its own cell. Ties go to the split with more cells beside the
 * address. Without addresses, the headings decide.
 */
function standing(rows: string[][]): number {
  const found = rows.filter((row) => row.some(isAddress));
  if (found.length === 0) return rows.some((row) => row.filter(isHeading).length > 1) ? 0.5 : 0;
  return found.length + found.filter((row) => row.length > 1).length / (found.length + 1);
}
