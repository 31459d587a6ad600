/** An archived cohort's grades. Nothing links to a learner's page, because their work is hidden. */
import type { Grade } from '#content/course/grade.ts';
import { totalOf } from '#content/course/points.ts';
import { pointsOf, stillHasTime } from '#content/course/score.ts';
import type { Lateness } from '#content/course/window.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { isGraded, type Gradebook, type GradebookRow, type Ungraded } from '#server/summaries/gradebook/gradebook.ts';
import { exportedTotalOf, marksOf } from '#server/summaries/gradebook/marks.ts';
import { LedgerHead, type Column } from '#ui/controls/ledger-head.tsx';
import { Moment } from '#ui/time/moment.tsx';
import './final-grades.css';

export function FinalGrades({ gradebook: { assignments, rows, atMs } }: { gradebook: Gradebook }) {
  const columns = [
    'Learner',
    columnOf('Total', totalOf(assignments)),
    ...assignments.map(({ title, points }) => columnOf(title, points)),
  ];
  return (
    <section className="min-w-0" data-crowded={assignments.length > 4 || undefined}>
      <h2 id="final-grades">Final grades</h2>
      <p className="mt-1 mb-4 text-ink-2">
        Archived <Moment ms={atMs} />. Restore the cohort to change a grade or see learners’ work.
      </p>
      <div className="scroll-sideways" tabIndex={0} role="region" aria-labelledby="final-grades">
        <table className="ledger final-grades">
          <LedgerHead columns={columns} />
          <tbody>
            {rows.map((row) => (
              <Row key={row.id} row={row} assignments={assignments.length} atMs={atMs} />
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}

const columnOf = (title: string, outOf: number): Column => [
  <span key={title}>
    <bdi>{visibleText(title)}</bdi> <small>out of {outOf}</small>
  </span>,
];

const ungradedWords: Record<Ungraded, string> = {
  'not joined': 'Never joined',
  left: 'Grades not kept',
  'not shared': 'Grades not kept',
};

function Row({ row, assignments, atMs }: { row: GradebookRow; assignments: number; atMs: number }) {
  return (
    <tr>
      <th scope="row">
        <bdi>{visibleText(row.name)}</bdi> <Marks marks={[row.studentId, row.left && 'left']} />
      </th>
      {isGraded(row) ? (
        <>
          <td className="font-semibold">{exportedTotalOf(row.grades)}</td>
          {row.grades.map((grade) => (
            <td key={grade.assignment}>
              {pointsOf(grade)} <Marks marks={[...marksOf(grade), timingOf(grade, atMs)]} />
            </td>
          ))}
        </>
      ) : (
        <td colSpan={assignments + 1}>{ungradedWords[row.ungraded]}</td>
      )}
    </tr>
  );
}

const lateWords: Record<Lateness, string | null> = {
  'not-late': null,
  overdue: 'overdue',
  late: 'late',
  excused: 'lateness excused',
};

const timingOf = (grade: Grade, atMs: number): string | null =>
  stillHasTime(grade, atMs) ? 'not yet due' : lateWords[grade.lateness];

function Marks({ marks }: { marks: readonly (string | false | null)[] }) {
  const text = marks.filter(Boolean).join(', ');
  return text === '' ? null : <small>{visibleText(text)}</small>;
}
