/** A learner's points in one cohort: for one kata, and in all. */
import { ExamLine } from '#app/(learn)/_course/exam-line.tsx';
import { inCohort, isUnscored, outlookWords, pointsWords } from '#app/(learn)/_course/stake-words.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { Score } from '#server/cohorts/assignment/course-progress.ts';
import type { Stake } from '#server/cohorts/assignment/stake.ts';
import { Held } from '#ui/signs/status.tsx';
import { listedNames } from '#ui/text/listed-names.ts';

/** A kata without a score gives only its worth. */
export function Points({ stake }: { stake: Stake }) {
  if (stake.exam)
    return (
      <p className="text-13" data-points={stake.points}>
        <ExamLine stake={stake} exam={stake.exam} />
      </p>
    );
  const words = isUnscored(stake) ? `${pointsWords(stake)} to earn` : pointsWords(stake);
  const outlook = isUnscored(stake) ? '' : outlookWords(stake);
  return (
    <p className="flex min-w-0 flex-wrap items-center gap-x-1.5 text-13" data-points={stake.points}>
      {stake.points >= stake.outOf ? <Held small>{words}</Held> : words}
      {stake.cohort !== null && <span className="text-12 wrap-anywhere text-ink-3">{inCohort(stake)}</span>}
      {outlook && <span className="text-ink-3"> {outlook}</span>}
    </p>
  );
}

/** `named`: the learner is in several cohorts. */
export const Total = ({ score: { cohort, earned, possible }, named }: { score: Score; named: boolean }) =>
  (possible > 0 || earned > 0) && (
    <p className="wrap-anywhere text-ink-2">
      <b className="text-ink">{grouped(earned)}</b> of {counted(possible, 'point')}
      {named && ` in ${listedNames([cohort])}`}
    </p>
  );
