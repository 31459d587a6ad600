/**
 * The gradebook as Canvas, Moodle and Brightspace import it.
 *
 * They hold only points: an importer would take a total for one more assignment. People without grades are left out,
 * because an empty cell can erase a grade. clashes.ts leaves out others, so that identifiers need no defusing.
 * No file has a byte order mark, which an importer may take for part of the first heading.
 *
 * Only Moodle's layout has been tried on a running platform, version 5.0. The layouts follow these sources:
 * - Canvas's importer, and Ohio State's guide:
 *   https://github.com/instructure/canvas-lms/blob/01c4c24f77f95af2c76ca21f552e43d2d8ec98b6/lib/gradebook_importer.rb
 * https://teaching.resources.osu.edu/toolsets/carmencanvas/guides/calculating-final-grades/import-csv-file-carmen-grades
 * - Moodle's manual, and its importer:
 *   https://docs.moodle.org/311/en/Grade_import
 * https://github.com/moodle/moodle/blob/0289d8c7665458f8ffc47e34527598e15523f104/grade/import/csv/classes/load_data.php
 * - For Brightspace, D2L's guide, USC's for the order of the columns, and Wisconsin's for the `#` signs:
 *   https://community.d2l.com/brightspace/kb/articles/3538-importing-grades
 *   https://www.brightspacehelp.usc.edu/instructors/import-grades
 *   https://kb.wisc.edu/page.php?id=4330
 */
import { scoreOf } from '#content/course/score.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { defuseFormulas } from '#contract/text/defuse-formulas.ts';
import { csvLines, literalCsvLines } from '../export/formats.ts';
import { platformRows } from './clashes.ts';
import type { Gradebook, GradedRow } from './gradebook.ts';

type ScoredRow = GradedRow & { scores: (number | null)[] };

const scoredRows = ({ rows, atMs }: Gradebook): ScoredRow[] =>
  platformRows(rows).included.map((row) => ({ ...row, scores: row.grades.map((grade) => scoreOf(grade, atMs)) }));

/** Canvas tries `ID`, `SIS User ID`, `SIS Login ID` and then the name. `ID` is its own number, so it stays empty. */
export const canvasCsv = (gradebook: Gradebook): string =>
  literalCsvLines([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...canvasHeadings(gradebook)],
    ['Points Possible', null, null, null, null, ...gradebook.assignments.map(({ points }) => points)],
    ...scoredRows(gradebook).map((row) => [
      canvasName(row),
      null,
      row.studentId,
      row.username ?? row.email,
      row.section && defuseFormulas(row.section),
      // Canvas's sign for an excused assignment.
      ...row.scores.map((score, index) => (row.grades[index]!.exempt ? 'EX' : score)),
    ]),
  ]);

/** Learners choose their own names, and Canvas sets each maximum from any row whose name contains "Points Possible". */
const canvasName = ({ name }: GradedRow): string =>
  defuseFormulas(name.replaceAll('Points Possible', 'points possible'));

/**
 * The instructor tells Moodle which column identifies people. Moodle gives a row whose identifier is empty to the
 * person in the row above, so the address stands in for a missing id: Moodle then stops, and names it.
 */
export function moodleCsv(gradebook: Gradebook): string {
  const rows = scoredRows(gradebook);
  const keys = rows.some(({ studentId }) => studentId !== null) ? 2 : 1;
  return literalCsvLines([
    [...['Email address', 'ID number'].slice(0, keys), ...moodleHeadings(gradebook)],
    ...rows.map(({ email, studentId, scores }) => [
      ...[email, studentId ?? email].slice(0, keys),
      // Moodle's sign for "no grade", which an apostrophe would spoil.
      ...scores.map((score) => score ?? '-'),
    ]),
  ]);
}

/**
 * Brightspace needs an id or a username. If the roster gave neither, the address stands in, which many installations
 * use as the username. Brightspace ignores the `#` before each, which keeps an id's leading zeros in a spreadsheet.
 */
export function brightspaceCsv(gradebook: Gradebook): string {
  const rows = scoredRows(gradebook);
  const keys = Object.entries({
    OrgDefinedId: ({ studentId }: GradedRow) => studentId && `#${studentId}`,
    Username: ({ studentId, username, email }: GradedRow) =>
      username ? `#${username}` : studentId === null ? `#${email}` : null,
  }).filter(([, keyOf]) => rows.length === 0 || rows.some(keyOf));
  const items = brightspaceHeadings(gradebook).map(
    (name, index) => `${name} Points Grade <Numeric MaxPoints:${gradebook.assignments[index]!.points}>`,
  );
  return csvLines([
    [...keys.map(([heading]) => heading), ...items, 'End-of-Line Indicator'],
    ...rows.map((row) => [...keys.map(([, keyOf]) => keyOf(row)), ...row.scores, '#']),
  ]);
}

/**
 * A platform matches headings with its own assignments by name, so a title changes only if an importer or a spreadsheet
 * would misread it. A heading that is `reserved` or already used gets a number.
 */
const headingsFor =
  (reserved: readonly string[], mend: (title: string) => string) =>
  ({ assignments }: Gradebook): string[] => {
    const used = new Set(reserved.map((one) => one.toLowerCase()));
    return assignments.map(({ title }) => {
      const mended = defuseFormulas(mend(visibleText(title)).replaceAll(/\s+/g, ' ').trim()) || 'Assignment';
      let heading = mended;
      for (let number = 2; used.has(heading.toLowerCase()); number += 1) heading = `${mended} [${number}]`;
      used.add(heading.toLowerCase());
      return heading;
    });
  };

/** Importers look for their phrases with these very capitals. */
const inSentenceCase = (phrase: string): string => phrase[0] + phrase.slice(1).toLowerCase();

/** Canvas drops a column whose heading mentions one of its totals, and takes a last number in brackets for an id. */
const canvasHeadings = headingsFor(
  [
    'Student',
    'LastName',
    'FirstName',
    'ID',
    'SIS User ID',
    'SIS Login ID',
    'Section',
    'Integration ID',
    'Root Account',
  ],
  (title) =>
    title
      .replaceAll(/(Current|Final|Override) (Score|Points|Grade)|Points Possible/g, inSentenceCase)
      .replace(/\((\d+)\)$/, '[$1]'),
);

/** Moodle reads a grade item's name as HTML. */
const moodleHeadings = headingsFor(['Email address', 'ID number'], (title) => title.replaceAll(/[<>]/g, ' '));

/** In Brightspace's headings, an item's type and properties follow its name, which may contain none of these signs. */
const brightspaceHeadings = headingsFor([], (title) =>
  title.replaceAll(/[/"*<>+=|,%]/g, ' ').replaceAll(/(Points|Text) +Grade|Grade +Symbol/g, inSentenceCase),
);
