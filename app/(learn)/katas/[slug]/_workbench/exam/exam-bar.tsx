/** What an exam is worth, below the desk's top bar, and what happens once it is over. */
import { earningRule } from '#app/(learn)/_course/exam-words.ts';
import { inCohort } from '#app/(learn)/_course/stake-words.ts';
import { PointsBar } from '#app/(learn)/_course/stakes-bar.tsx';
import { counted, grouped } from '#contract/text/counted.ts';
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { BackToCourse } from './back-to-course.tsx';

interface ExamBarProps {
  /** Undefined in a trial, and once the learner has left the cohort. */
  stake: Stake | undefined;
  trial: ExamOffer | null;
  timeUp: boolean;
}

export function ExamBar({ stake, trial, timeUp }: ExamBarProps) {
  return (
    <PointsBar>
      <p className="wrap-anywhere">{trial ? <Trial trial={trial} /> : stake ? <Worth stake={stake} /> : <b>Exam</b>}</p>
      <p className="font-semibold text-ochre" role="status">
        {timeUp && 'Time is up. Your last saved code goes to the judge, and this page will show the result.'}
      </p>
    </PointsBar>
  );
}

const Trial = ({ trial }: { trial: ExamOffer }) => (
  <>
    <b>Exam: {counted(trial.points, 'point')}.</b> {earningRule(trial.byStages)}{' '}
    <b className="text-ochre">This is a trial, without a grade.</b> <BackToCourse cohortId={trial.cohort.id} />
  </>
);

function Worth({ stake }: { stake: Stake }) {
  const { exam, outOf, points, adjustedPoints } = stake;
  // Until a resit has ended, the points are those of the sitting before it.
  const soFar = points > 0 && !exam?.isResit && `You have earned ${grouped(points)}${points < outOf ? ' so far' : ''}.`;
  return (
    <>
      <b>
        {exam?.isResit ? 'Exam resit' : 'Exam'}
        {inCohort(stake)}: {counted(outOf, 'point')}.
      </b>{' '}
      {earningRule(exam?.byStages ?? false)}{' '}
      {adjustedPoints ? 'An instructor set your points, and they stand until an instructor changes them.' : soFar}
    </>
  );
}
