/** Rows of cells, which is what every kind of file is turned into first. */
import { isBlank, tidy } from './cells.ts';

export type Separator = ';' | ',' | '\t' | '|';

export interface Grid {
  /** The rows that are not blank. A spreadsheet may add a million that are. */
  rows: string[][];
  /** Each row's number in the file, from 1. */
  numbers: number[];
  /** The lines of each cell that had several, by its text in `rows`. */
  lines: Map<string, string[]>;
  /** Null for a workbook or a web page. */
  separator: Separator | null;
}

/** A sheet of a workbook, or a table of a web page. */
export interface NamedGrid extends Grid {
  name: string;
  hidden: boolean;
}

export function gridOf(all: readonly (readonly string[])[], separator: Separator | null = null): Grid {
  const grid: Grid = { rows: [], numbers: [], lines: new Map(), separator };
  for (const [index, raw] of all.entries()) {
    const row = raw.map((cell) => (cell === '' ? '' : tidy(cell)));
    if (row.every(isBlank)) continue;
    grid.rows.push(row);
    grid.numbers.push(index + 1);
    for (const cell of raw) if (cell.includes('\n')) grid.lines.set(tidy(cell), linesOf(cell));
  }
  return grid;
}

const linesOf = (cell: string): string[] =>
  cell
    .split(/[,;]?\r?\n/)
    .map(tidy)
    .filter(Boolean);

/** A cell's text together with the address to which it links, unless the text shows an address itself. */
export function withLink(text: string, target: string): string {
  const [, address] = /^\s*mailto:([^?]+)/i.exec(target) ?? [];
  if (address === undefined || text.includes('@')) return text;
  const bare = address.replaceAll(/%[2-7][\da-f]/gi, decodeURIComponent);
  return text.trim() === '' || /\b(e-?)?mail\b/i.test(text) ? bare : `${text} <${bare}>`;
}
