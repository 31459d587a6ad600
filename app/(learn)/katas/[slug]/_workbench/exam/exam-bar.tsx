/** What an exam is worth, below the desk's top bar, and what happens once it is over. */
import { earningRule, examName, titledExam } from '#app/(learn)/_course/exam-words.ts';
import { PointsBar } from '#app/(learn)/_course/grades-bar.tsx';
import { counted, grouped } from '#contract/text/counted.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { BackToCourse } from './back-to-course.tsx';

interface ExamBarProps {
  /** Undefined in a trial, and once the learner has left the cohort. */
  grade: OwnGrade | undefined;
  trial: ExamOffer | null;
  hasGoals: boolean;
  timeUp: boolean;
}

export function ExamBar({ grade, trial, hasGoals, timeUp }: ExamBarProps) {
  return (
    <PointsBar>
      <p className="wrap-anywhere">
        {trial ? (
          <Trial trial={trial} hasGoals={hasGoals} />
        ) : grade ? (
          <Worth grade={grade} hasGoals={hasGoals} />
        ) : (
          <b>Exam</b>
        )}
      </p>
      <p className="font-semibold text-ochre" role="status">
        {timeUp && 'Time is up. Your last saved code goes to the judge, and this page will show the result.'}
      </p>
    </PointsBar>
  );
}

const Trial = ({ trial, hasGoals }: { trial: ExamOffer; hasGoals: boolean }) => (
  <>
    <b>
      {titledExam(trial.title)}: {counted(trial.points, 'point')}.
    </b>{' '}
    {earningRule(trial.byStages, hasGoals)} <b className="text-ochre">This is a trial, without a grade.</b>{' '}
    <BackToCourse cohortId={trial.cohort.id} />
  </>
);

function Worth({ grade, hasGoals }: { grade: OwnGrade; hasGoals: boolean }) {
  const { exam, outOf, points, adjustedPoints } = grade;
  // Until a resit has ended, the points are those of the sitting before it.
  const soFar = points > 0 && !exam?.isResit && `You have earned ${grouped(points)}${points < outOf ? ' so far' : ''}.`;
  return (
    <>
      <b>
        {examName(grade)}: {counted(outOf, 'point')}.
      </b>{' '}
      {earningRule(exam?.byStages ?? false, hasGoals)}{' '}
      {adjustedPoints ? 'An instructor set your points, and they stand until an instructor changes them.' : soFar}
    </>
  );
}
