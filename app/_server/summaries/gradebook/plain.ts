/**
 * The plain gradebook's columns, for the CSV file and the workbook. As in every export, a column keeps its name and its
 * meaning.
 */
import writeExcelFile, { type Cell } from 'write-excel-file/node';
import { isFirstOfKata } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';
import { possibleIn, totalOf } from '#content/course/points.ts';
import { pointsOf } from '#content/course/score.ts';
import type { Lateness } from '#content/course/window.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { wallDatesIn } from '#contract/teaching/moment-of.ts';
import { presentName, zoneWords } from '#contract/teaching/zones.ts';
import { columnStemOf } from '../export/column-stem.ts';
import { byteOrderMark, csvLines } from '../export/formats.ts';
import { findClashes, type Clash } from './clashes.ts';
import { isGraded, type Gradebook, type GradebookRow, type GradedRow } from './gradebook.ts';
import { awaitsReview, exportedTotalOf, marksOf } from './marks.ts';

/** Spreadsheets know no time zones, so a date's UTC fields hold what the cohort's clocks showed. */
type PlainCell = string | number | Date | null;

interface Column {
  /** In the CSV file. */
  name: string;
  /** In the workbook. */
  heading: string;
  cellOf(row: GradebookRow): PlainCell;
}

const lateWords: Record<Lateness, string> = { 'not-late': 'no', overdue: 'yes', late: 'yes', excused: 'excused' };

/** A kata's further assignments come after every released column, including those in `more`, so that none of those moves. */
function plainColumns({ assignments, zone, rows }: Gradebook, more: readonly Column[] = []): Column[] {
  const clashes = findClashes(rows);
  const wallDate = wallDatesIn(zone);
  const wallTime = (ms: number | null): Date | null => (ms === null ? null : wallDate(ms));

  function assignmentColumns(assignment: Gradebook['assignments'][number]): Column[] {
    const index = assignments.indexOf(assignment);
    const { id, kata, kataName } = assignment;
    const stem = columnStemOf(kata, kataName) + id.slice(kata.length).replaceAll('-', '_');
    const column = (name: string, heading: string, cellOf: (grade: Grade) => PlainCell): Column => ({
      name: `${stem}_${name}`,
      heading: `${assignment.title}\n${heading}`,
      cellOf: (row) => (isGraded(row) && !row.grades[index]!.hidden ? cellOf(row.grades[index]!) : null),
    });
    return [
      column('points', `points out of ${assignment.points}`, pointsOf),
      column('met_at', `met (${zoneWords(zone)})`, ({ metMs }) => wallTime(metMs)),
      column('late', 'late', ({ lateness }) => lateWords[lateness]),
    ];
  }

  return [
    { name: 'student_id', heading: 'Student ID', cellOf: ({ studentId }) => studentId },
    { name: 'section', heading: 'Section', cellOf: ({ section }) => section },
    { name: 'name', heading: 'Name', cellOf: ({ name }) => name },
    { name: 'email', heading: 'Email', cellOf: ({ email }) => email },
    {
      name: 'total',
      heading: `Total\nout of ${totalOf(assignments)}`,
      cellOf: (row) => (isGraded(row) ? exportedTotalOf(row.grades) : null),
    },
    { name: 'note', heading: 'Note', cellOf: (row) => rowNote(row, clashes.get(row)) },
    ...assignments.filter(isFirstOfKata).flatMap(assignmentColumns),
    ...more,
    ...assignments.filter((one) => !isFirstOfKata(one)).flatMap(assignmentColumns),
  ];
}

function possibleColumn({ assignments }: Gradebook): Column {
  const usual = totalOf(assignments);
  return {
    name: 'points_possible',
    heading: 'Possible\nafter exemptions',
    cellOf: (row) => (hasExemption(row) ? possibleIn(row.grades) : usual),
  };
}

const hasExemption = (row: GradebookRow): row is GradedRow => isGraded(row) && row.grades.some(({ exempt }) => exempt);

/**
 * Scripts look for the phrases about the whole row, so those come first and stand alone between commas. A title or a name
 * therefore loses its own commas.
 */
function rowNote(row: GradebookRow, clash: Clash | undefined): string | null {
  const grades = isGraded(row) ? row.grades : [];
  const notes = [
    isGraded(row) ? row.left && 'left' : row.ungraded,
    grades.some(awaitsReview) && 'awaiting review',
    row.offRoster && 'not on the roster',
    clash && `shares ${clash.identifier} with ${clash.rival}`,
    ...grades.flatMap((grade) => marksOf(grade).map((mark) => `${grade.title}: ${mark}`)),
  ];
  return notes.flatMap((note) => (note ? note.replaceAll(/, ?/g, ' ') : [])).join(', ') || null;
}

/**
 * Writes dates as `2027-02-12T23:59:00`. By default, LibreOffice 7.4 takes that for a date in any locale, but leaves it
 * as text if it has a space for the `T`, no seconds or a zone.
 */
export function plainCsv(gradebook: Gradebook): string {
  const zone = presentName(gradebook.zone);
  const columns = plainColumns(gradebook, [
    possibleColumn(gradebook),
    { name: 'time_zone', heading: 'Time zone', cellOf: () => zone },
  ]);
  const csvCell = (cell: PlainCell) => (cell instanceof Date ? cell.toISOString().slice(0, 19) : cell);
  const rows = gradebook.rows.map((row) => columns.map((one) => csvCell(one.cellOf(row))));
  return byteOrderMark + csvLines([columns.map(({ name }) => name), ...rows]);
}

export const workbookType = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

const dateFormat = 'yyyy-mm-dd hh:mm';
const headingLook = { fontWeight: 'bold', wrap: true, bottomBorderStyle: 'thin' } as const;
/** In characters. */
const widthMax = 40;
/** In points. */
const lineHeight = 16;

/** A workbook's cells have types, so no spreadsheet has to guess what an id or a date is. */
export async function plainWorkbook(gradebook: Gradebook): Promise<Uint8Array<ArrayBuffer>> {
  // The total's heading has everybody's maximum, unless somebody is exempt.
  const hasExempt = gradebook.rows.some(hasExemption);
  const columns = [...plainColumns(gradebook), ...(hasExempt ? [possibleColumn(gradebook)] : [])];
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
    columns: columns.map(({ heading }, index) => ({ width: columnWidth([...heading.split('\n'), ...cellsIn(index)]) })),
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

const cellLength = (cell: PlainCell): number => (cell instanceof Date ? dateFormat : String(cell ?? '')).length;
const columnWidth = (cells: readonly PlainCell[]): number => Math.min(Math.max(...cells.map(cellLength)) + 2, widthMax);
