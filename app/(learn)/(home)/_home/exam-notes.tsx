/** Names the exams that are close at hand above everything else, and keeps the page up to date with them. */
import { AfterExam } from '#app/(learn)/_course/after-exam.tsx';
import { ExamLine } from '#app/(learn)/_course/exam-line.tsx';
import { keyOf } from '#app/(learn)/_course/grade-words.ts';
import { TurnPage } from '#app/(learn)/_course/turn-page.tsx';
import { WatchDue } from '#app/(learn)/_course/watch-due.tsx';
import { saysExam } from '#content/course/exam-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { dayMs } from '#contract/time-units.ts';
import type { ExamGrade } from '#server/cohorts/assignment/course-progress.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { Link } from '#ui/controls/link.tsx';
import type { Home } from './state/load-home.ts';

/** From a week before its window until a day after. The course's list names it at all times. */
const isAtHand = ({ readMs, exam }: ExamGrade): boolean =>
  readMs > exam.opens.atMs - 7 * dayMs && readMs < (exam.sat?.endedMs ?? exam.closes.atMs) + dayMs;

export function ExamNotes({ home: { course, next } }: { home: Home }) {
  const { exams } = course;
  const noted = exams.filter(isAtHand).filter((grade) => next.kind !== 'exam' || grade !== next.grade);
  return (
    <>
      {exams.length > 0 && <KeepFresh />}
      <WatchDue mark={course.dueMark} />
      {course.turn && <TurnPage {...course.turn} />}
      <AfterExam grades={exams} />
      {noted.length > 0 && (
        <section aria-label="Exams" className="mt-4 grid grid-cols-1 gap-2">
          {noted.map((grade) => (
            <p key={keyOf(grade)} className="note block text-14 wrap-anywhere">
              <Title grade={grade} /> ·{' '}
              <ExamLine grade={{ ...grade, label: null }} prefix={isSaid(grade) ? '' : undefined} />
              {grade.exam.state === 'upcoming' &&
                !grade.exam.isCalledOff &&
                ' This page will lead to the start when it opens.'}
            </p>
          ))}
        </section>
      )}
    </>
  );
}

/** Whether its title says all that the line's own beginning would. */
const isSaid = ({ title, cohort, exam }: ExamGrade): boolean => saysExam(title) && cohort === null && !exam.isResit;

function Title({ grade: { title, kata, exam } }: { grade: ExamGrade }) {
  const href = exam.state === 'due' && !exam.isCalledOff ? '/exam' : kata && `/katas/${kata}`;
  const words = <bdi>{visibleText(title)}</bdi>;
  return href ? <Link href={href}>{words}</Link> : words;
}
