/** The plain gradebook as a workbook. Its cells have types, so no spreadsheet has to guess what an id or a date is. */
import writeExcelFile, { type Cell } from 'write-excel-file/node';
import { visibleText } from '#content/words/visible-text.ts';
import type { Gradebook } from './gradebook.ts';
import { plainColumns, type PlainCell } from './plain.ts';

export const workbookType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

const dateFormat = 'yyyy-mm-dd hh:mm';
const headingLook = { fontWeight: 'bold', wrap: true, bottomBorderStyle: 'thin' } as const;
/** In characters. */
const widthMax = 40;
/** In points. */
const lineHeight = 16;

export async function workbookOf(gradebook: Gradebook): Promise<Uint8Array<ArrayBuffer>> {
  const columns = plainColumns(gradebook);
  const rows = gradebook.rows.map((row) => columns.map((column) => column.cellOf(row)));
  const cellsIn = (index: number) => rows.map((row) => row[index]!);
  const titleLines = Math.max(1, ...gradebook.assignments.map(({ title }) => Math.ceil(title.length / (widthMax - 2))));
  const height = (titleLines + 1) * lineHeight;
  const headings = columns.map(({ heading }, index): Cell => {
    const align = cellsIn(index).some((cell) => typeof cell === 'number') ? 'right' : 'left';
    return { ...textCell(heading), align, height, ...headingLook };
  });
  const file = writeExcelFile([headings, ...rows.map((row) => row.map(typed))], {
    sheet: 'Gradebook',
    columns: columns.map(({ heading }, index) => ({ width: widthOf([...heading.split('\n'), ...cellsIn(index)]) })),
    stickyRowsCount: 1,
    stickyColumnsCount: columns.findIndex(({ name }) => name === 'name') + 1,
  });
  return new Uint8Array(await file.toBuffer());
}

/** A spreadsheet never computes a text cell, and the format `@` keeps it text even after an edit. */
const textCell = (text: string) => ({ value: visibleText(text), type: String, format: '@' });

function typed(cell: PlainCell): Cell {
  // Formats are most of the cost of writing, and the late columns' words need none.
  if (cell === 'yes' || cell === 'no') return cell;
  if (typeof cell === 'string') return { ...textCell(cell), wrap: cell.length > widthMax };
  return cell instanceof Date ? { value: cell, type: Date, format: dateFormat, align: 'left' } : cell;
}

const lengthOf = (cell: PlainCell): number => (cell instanceof Date ? dateFormat : String(cell ?? '')).length;
const widthOf = (cells: readonly PlainCell[]): number => Math.min(Math.max(...cells.map(lengthOf)) + 2, widthMax);
