/**
 * The plain gradebook's columns, for the CSV file and the workbook. As in every export, a column keeps its name and its
 * meaning.
 */
import { isFirstOfKata } from '#content/course/course.ts';
import type { Grade } from '#content/course/grade.ts';
import { totalOf } from '#content/course/points.ts';
import { pointsOf } from '#content/course/score.ts';
import type { Lateness } from '#content/course/window.ts';
import { wallDatesIn } from '#contract/teaching/moment-of.ts';
import { presentName, zoneWords } from '#contract/teaching/zones.ts';
import { columnStemOf } from '../export/column-stem.ts';
import { byteOrderMark, csvLines } from '../export/formats.ts';
import { findClashes, type Clash } from './clashes.ts';
import { isGraded, type Gradebook, type GradebookRow } from './gradebook.ts';
import { awaitsReview, exportedTotalOf, marksOf } from './marks.ts';

/** Spreadsheets know no time zones, so a date's UTC fields hold what the cohort's clocks showed. */
export type PlainCell = string | number | Date | null;

interface Column {
  /** In the CSV file. */
  name: string;
  /** In the workbook. */
  heading: string;
  cellOf(row: GradebookRow): PlainCell;
}

const lateWords: Record<Lateness, string> = { 'not-late': 'no', overdue: 'yes', late: 'yes', excused: 'excused' };

/** A kata's further assignments come after every released column, including those in `more`, so that none of those moves. */
export function plainColumns({ assignments, zone, rows }: Gradebook, more: readonly Column[] = []): Column[] {
  const clashes = findClashes(rows);
  const wallDate = wallDatesIn(zone);
  const wallOf = (ms: number | null): Date | null => (ms === null ? null : wallDate(ms));

  function columnsOf(assignment: Gradebook['assignments'][number]): Column[] {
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
      column('met_at', `met (${zoneWords(zone)})`, ({ metMs }) => wallOf(metMs)),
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
    { name: 'note', heading: 'Note', cellOf: (row) => noteOf(row, clashes.get(row)) },
    ...assignments.filter(isFirstOfKata).flatMap(columnsOf),
    ...more,
    ...assignments.filter((one) => !isFirstOfKata(one)).flatMap(columnsOf),
  ];
}

/**
 * Scripts look for the phrases about the whole row, so those come first and stand alone between commas. A title or a name
 * therefore loses its own commas.
 */
function noteOf(row: GradebookRow, clash: Clash | undefined): string | null {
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
  const constant = (name: string, cell: PlainCell): Column => ({ name, heading: name, cellOf: () => cell });
  const columns = plainColumns(gradebook, [
    constant('points_possible', totalOf(gradebook.assignments)),
    constant('time_zone', presentName(gradebook.zone)),
  ]);
  const textOf = (cell: PlainCell) => (cell instanceof Date ? cell.toISOString().slice(0, 19) : cell);
  const rows = gradebook.rows.map((row) => columns.map((one) => textOf(one.cellOf(row))));
  return byteOrderMark + csvLines([columns.map(({ name }) => name), ...rows]);
}
