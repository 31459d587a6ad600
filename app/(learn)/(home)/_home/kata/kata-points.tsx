/** A learner's points in one cohort: for one assignment, and in all. */
import { ExamLine } from '#app/(learn)/_course/exam-line.tsx';
import {
  exemptWords,
  inCohort,
  isUnscored,
  lateRule,
  lateSum,
  outlookWords,
  pointsWords,
  whyNotCounted,
} from '#app/(learn)/_course/grade-words.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import type { Score } from '#server/cohorts/assignment/course-progress.ts';
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { Held } from '#ui/signs/status.tsx';
import { listedNames } from '#ui/text/listed-names.ts';

/** An assignment without a score gives only its worth. One with a title has a line to itself. */
export function Points({ grade }: { grade: OwnGrade }) {
  const { label, languages } = grade;
  const look = `min-w-0 text-13 ${label === null ? '' : 'basis-full'}`;
  const condition = label !== null && languages !== null ? `In ${languages}.` : '';
  if (grade.exemption) return <p className={`wrap-anywhere ${look}`}>{exemptWords(grade)}</p>;
  if (grade.exam)
    return (
      <p className={look} data-points={grade.points}>
        <ExamLine grade={grade} /> {condition}
      </p>
    );
  const words = isUnscored(grade) ? `${pointsWords(grade)} to earn` : pointsWords(grade);
  const outlook =
    `${lateSum(grade)} ${whyNotCounted(grade)} ${isUnscored(grade) ? condition : outlookWords(grade)} ${grade.lateness === 'overdue' ? lateRule(grade) : ''}`.trim();
  return (
    <p className={`flex flex-wrap items-center gap-x-1.5 ${look}`} data-points={grade.points}>
      {label !== null && <b className="min-w-0 wrap-anywhere">{listedNames([label])}: </b>}
      {grade.points >= grade.outOf ? <Held small>{words}</Held> : words}
      {grade.cohort !== null && <span className="text-12 wrap-anywhere text-ink-3">{inCohort(grade)}</span>}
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
