/** One cohort's course by date: what is due next, then later work and exams, then what is past. */
import { keyOf } from '#app/(learn)/_course/grade-words.ts';
import { totalOf } from '#content/course/points.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { CalendarEntry } from '#server/cohorts/assignment/calendar.ts';
import type { CohortCourse } from '#server/cohorts/assignment/course-progress.ts';
import { Fold } from '#ui/controls/fold.tsx';
import type { Home } from '../state/load-home.ts';
import { AssignmentRow } from './assignment-row.tsx';

export function CourseCalendar({ home, course }: { home: Home; course: CohortCourse }) {
  const { cohort, earned, possible, next, later, past } = course;
  const rows = (entries: readonly CalendarEntry[]) => (
    <ol>
      {entries.map((entry) => (
        <AssignmentRow key={keyOf(entry.grade)} home={home} {...entry} isNext={entries === next} />
      ))}
    </ol>
  );
  return (
    <section aria-label={`Your course: ${visibleText(cohort)}`} className="calendar">
      <div className="side-head flex-wrap gap-x-6">
        <h2 className="min-w-0 wrap-anywhere">
          Your course: <bdi>{visibleText(cohort)}</bdi>
        </h2>
        {(possible > 0 || earned > 0) && (
          <p className="text-ink-2">
            <b className="text-ink">{grouped(earned)}</b> of {counted(possible, 'point')}
          </p>
        )}
      </div>
      {next.length > 0 && (
        <div data-when="next">
          <h3>Due next</h3>
          {rows(next)}
        </div>
      )}
      {later.length > 0 && (
        <div data-when="later">
          {next.length > 0 && <h3>Later</h3>}
          {rows(later)}
        </div>
      )}
      {past.length > 0 && (
        <Fold title="Past" aside={pastWords(past)} open={next.length + later.length === 0} data-when="past">
          {rows(past)}
        </Fold>
      )}
      {next.length + later.length + past.length === 0 && <p className="mt-2 text-ink-2">It has no assignments yet.</p>}
    </section>
  );
}

/** A regrade changes points that the learner has already seen, so the fold must not hide it. */
function pastWords(past: readonly CalendarEntry[]): string {
  const grades = past.map(({ grade }) => grade);
  const regraded = grades.filter((grade) => grade.regraded).length;
  const sum = `${counted(grades.length, 'assignment')}, ${counted(totalOf(grades), 'point')} earned`;
  return regraded > 0 ? `${sum}, ${regraded} regraded` : sum;
}
