/** One assignment in a learner's calendar: its date, its points, and what they still depend on. */
import { ExamLine } from '#app/(learn)/_course/exam-line.tsx';
import { GradeChanges } from '#app/(learn)/_course/grade-changes.tsx';
import {
  exemptWords,
  isUnscored,
  lateRule,
  lateSum,
  outlookWords,
  pointsWords,
  whyNotCounted,
} from '#app/(learn)/_course/grade-words.ts';
import { RegradeNote } from '#app/(learn)/_course/regrade-note.tsx';
import { saysExam } from '#content/course/exam-words.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { CalendarEntry } from '#server/cohorts/assignment/calendar.ts';
import { isWorthShowing, type OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { Link } from '#ui/controls/link.tsx';
import { Held } from '#ui/signs/status.tsx';
import { hasOpenExam, KataState } from '../kata/kata-state.tsx';
import type { Home } from '../state/load-home.ts';
import { AssignmentDate } from './assignment-date.tsx';

export function AssignmentRow({ home, date, isNext, ...entry }: CalendarEntry & { home: Home; isNext: boolean }) {
  // The row and its section already name the assignment and the cohort.
  const grade = { ...entry.grade, label: null, cohort: null };
  const { exam, exemption, adjustedPoints, adjustedDue, movedMinutes } = grade;
  const kata = home.katas.find(({ slug }) => slug === grade.kata);
  const title = <bdi>{visibleText(grade.title)}</bdi>;
  const outlook = exam ? '' : outlookOf(grade, isNext);
  return (
    <li data-assigned={kata?.slug ?? ''}>
      <div>
        <h4>{kata ? <Link href={`/katas/${kata.slug}`}>{title}</Link> : title}</h4>
        {kata && entry.grade.label !== null && <bdi className="text-12 text-ink-3">{kata.title}</bdi>}
      </div>
      <div>
        {date && <AssignmentDate date={date} />}
        {exam && (
          <p data-points={grade.points}>
            <ExamLine grade={grade} prefix={saysExam(grade.title) && !exam.isResit ? '' : undefined} />{' '}
            {languageWords(grade)}
          </p>
        )}
        {outlook && <p className="text-ink-2">{outlook}</p>}
        {(exemption || adjustedPoints || adjustedDue || movedMinutes > 0) && <GradeChanges grade={grade} />}
        <RegradeNote grade={grade} />
        {kata && (exam?.state === 'due' || !hasOpenExam(home, kata)) && (
          <KataState home={home} kata={kata} named={false} />
        )}
      </div>
      {!exam && !exemption && isWorthShowing(grade) && (
        <p data-points={grade.points}>
          {grade.points >= grade.outOf ? <Held small>{pointsWords(grade)}</Held> : pointsWords(grade)}
        </p>
      )}
    </li>
  );
}

const languageWords = ({ languages }: OwnGrade): string => (languages === null ? '' : `In ${languages}.`);

/** Untouched work says what it needs only once it is next, or a term's list would repeat that every week. */
function outlookOf(grade: OwnGrade, isNext: boolean): string {
  if (grade.exemption) return exemptWords(grade);
  if (!isWorthShowing(grade)) return languageWords(grade);
  const needs = isUnscored(grade) && !isNext ? languageWords(grade) : outlookWords(grade);
  return [lateSum(grade), whyNotCounted(grade), needs, grade.lateness === 'overdue' && lateRule(grade)]
    .filter(Boolean)
    .join(' ');
}
