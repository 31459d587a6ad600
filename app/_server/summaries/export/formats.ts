/** Writes tables as CSV for spreadsheets or as JSON for programs. Both stream, so a whole file is never in memory. */
import Papa from 'papaparse';
import { defuseFormulas } from '#contract/text/defuse-formulas.ts';
import type { Cell } from './tables.ts';

export interface Format {
  type: string;
  /** Yields the file's text in pieces. */
  write(names: readonly string[], batches: AsyncIterable<readonly Cell[][]>): AsyncGenerator<string>;
}

/** Papa Parse quotes for commas and line ends by itself, but a spreadsheet may split at these too. */
const hasOtherSeparator = (cell: unknown): boolean => typeof cell === 'string' && /[;\t]/.test(cell);

type Rows<Value> = readonly (readonly Value[])[];

/** Writes each cell as it is, so the caller must defuse what people wrote. */
export const literalCsvLines = (rows: Rows<Exclude<Cell, Date>>): string =>
  `${Papa.unparse([...rows], { newline: '\r\n', quotes: hasOtherSeparator })}\r\n`;

export const csvLines = (rows: Rows<Cell>): string => literalCsvLines(rows.map((row) => row.map(textOf)));

/** Tells spreadsheets that a file is UTF-8. */
export const byteOrderMark = '\uFEFF';

const textOf = (cell: Cell): Exclude<Cell, Date> =>
  cell instanceof Date ? cell.toISOString() : typeof cell === 'string' ? defuseFormulas(cell) : cell;

export const formats = {
  csv: {
    type: 'text/csv; charset=utf-8',
    async *write(names, batches) {
      yield byteOrderMark + csvLines([names]);
      for await (const rows of batches) if (rows.length > 0) yield csvLines(rows);
    },
  },
  /** An array of objects, keyed by column name. */
  json: {
    type: 'application/json; charset=utf-8',
    async *write(names, batches) {
      let before = '[\n';
      for await (const rows of batches) {
        if (rows.length === 0) continue;
        const objects = rows.map((row) => JSON.stringify(Object.fromEntries(row.map((cell, at) => [names[at], cell]))));
        yield before + objects.join(',\n');
        before = ',\n';
      }
      yield before === '[\n' ? '[]\n' : '\n]\n';
    },
  },
} satisfies Record<string, Format>;
