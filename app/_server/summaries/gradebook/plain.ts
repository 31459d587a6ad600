/**
 * The plain gradebook's columns, for the CSV file and the workbook. As in every export, a column keeps its name and its
 * meaning.
 */
import type { Lateness } from '#content/course/window.ts';
import { titleOf, type Grade } from '#content/course/grade.ts';
import { totalOf } from '#content/course/points.ts';
import { presentName, zoneWords } from '#contract/teaching/zones.ts';
import { wallDatesIn } from '#contract/teaching/moment-of.ts';
import { byteOrderMark, csvLines } from '../export/formats.ts';
import { findClashes, type Clash } from './clashes.ts';
import { isGraded, type Gradebook, type GradebookRow } from './gradebook.ts';
import { awaitsReview, exportedTotalOf, marksOf, pointsOf } from './marks.ts';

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

export function plainColumns({ katas, zone, rows }: Gradebook): Column[] {
  const clashes = findClashes(rows);
  const wallDate = wallDatesIn(zone);
  const wallOf = (ms: number | null): Date | null => (ms === null ? null : wallDate(ms));
  return [
    { name: 'student_id', heading: 'Student ID', cellOf: ({ studentId }) => studentId },
    { name: 'section', heading: 'Section', cellOf: ({ section }) => section },
    { name: 'name', heading: 'Name', cellOf: ({ name }) => name },
    { name: 'email', heading: 'Email', cellOf: ({ email }) => email },
    {
      name: 'total',
      heading: `Total\nout of ${totalOf(katas)}`,
      cellOf: (row) => (isGraded(row) ? exportedTotalOf(row.grades) : null),
    },
    { name: 'note', heading: 'Note', cellOf: (row) => noteOf(row, clashes.get(row)) },
    ...katas.flatMap((set, index) => {
      const column = (name: string, heading: string, cellOf: (grade: Grade) => PlainCell): Column => ({
        name: `${set.kata.replaceAll('-', '_')}_${name}`,
        heading: `${titleOf(set)}\n${heading}`,
        cellOf: (row) => (isGraded(row) && !row.grades[index]!.hidden ? cellOf(row.grades[index]!) : null),
      });
      return [
        column('points', `points out of ${set.points}`, pointsOf),
        column('met_at', `met (${zoneWords(zone)})`, ({ metMs }) => wallOf(metMs)),
        column('late', 'late', ({ lateness }) => lateWords[lateness]),
      ];
    }),
  ];
}

/** Scripts look for the phrases about the whole row, so those come first and stand alone between commas. */
function noteOf(row: GradebookRow, clash: Clash | undefined): string | null {
  const grades = isGraded(row) ? row.grades : [];
  const notes = [
    isGraded(row) ? row.left && 'left' : row.ungraded,
    grades.some(awaitsReview) && 'awaiting review',
    row.offRoster && 'not on the roster',
    clash && `shares ${clash.identifier} with ${clash.rival}`,
    ...grades.flatMap((grade) => marksOf(grade).map((mark) => `${titleOf(grade)}: ${mark}`)),
  ];
  return notes.filter(Boolean).join(', ') || null;
}

/**
 * Writes dates as `2027-02-12T23:59:00`. By default, LibreOffice 7.4 takes that for a date in any locale, but leaves it
 * as text if it has a space for the `T`, no seconds or a zone.
 */
export function plainCsv(gradebook: Gradebook): string {
  const columns = plainColumns(gradebook);
  const textOf = (cell: PlainCell) => (cell instanceof Date ? cell.toISOString().slice(0, 19) : cell);
  const same = { points_possible: totalOf(gradebook.katas), time_zone: presentName(gradebook.zone) };
  const rows = gradebook.rows.map((row) => [...columns.map((one) => textOf(one.cellOf(row))), ...Object.values(same)]);
  return byteOrderMark + csvLines([[...columns.map(({ name }) => name), ...Object.keys(same)], ...rows]);
}
