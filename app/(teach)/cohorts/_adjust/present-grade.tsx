/** What a learner has in an assignment now. */
import type { AssignmentChoice, LearnerChoice } from '#server/summaries/adjustment/select-choices.ts';

export function PresentGrade({ learner, assignment }: { learner: LearnerChoice; assignment: AssignmentChoice }) {
  const { points, adjusted, exempt } = learner.grades[assignment.id]!;
  if (exempt) return <span className="flex-none font-medium">Exempt</span>;
  return (
    <span className="num flex-none font-medium">
      {points === null ? 'Not shared' : `${points} of ${assignment.points}`}
      {adjusted && <span className="font-normal text-ink-2">, adjusted</span>}
    </span>
  );
}
