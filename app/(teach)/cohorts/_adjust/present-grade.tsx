/** What a learner has in a kata now, as the items of a row. */
import { wallWords } from '#contract/text/wall-time.ts';
import type { KataChoice, LearnerChoice } from '#server/summaries/adjustment/select-choices.ts';

interface PresentGradeProps {
  learner: LearnerChoice;
  kata: KataChoice;
  today: string;
}

export function PresentGrade({ learner, kata, today }: PresentGradeProps) {
  const { points, due, adjusted } = learner.katas[kata.kata]!;
  return (
    <>
      <span className="num font-medium">
        {points === null ? 'Not shared' : `${points} of ${kata.points}`}
        {adjusted && <span className="font-normal text-ink-2">, adjusted</span>}
      </span>{' '}
      {!kata.exam && (
        <span className={`text-12 ${due === kata.due ? 'text-ink-3' : 'font-medium'}`}>
          {due === null ? 'no due date' : `due ${wallWords(due, today)}`}
        </span>
      )}
    </>
  );
}
