/** Appears above the verdict once an exam's attempt has passed. */
import type { OwnGrade } from '#server/cohorts/assignment/own-grade.ts';

export const needlessArgument = 'The points need no argument. Only the completion standard does.';

interface ExamPassProps {
  isTrial: boolean;
  grade: OwnGrade | undefined;
  lacksArgument: boolean;
}

export function ExamPass({ isTrial, grade, lacksArgument }: ExamPassProps) {
  const earned = isTrial ? 'A learner would have earned the exam’s points.' : 'You have earned the exam’s points.';
  return (
    <div className="note note-held mb-4" data-result="passed">
      <p>
        <b className="block">{grade?.adjustedPoints ? 'Your code has passed.' : earned} </b>
        No later submission can undo your pass. {lacksArgument && needlessArgument} Choose Finish the exam when you’re
        ready.
      </p>
    </div>
  );
}
