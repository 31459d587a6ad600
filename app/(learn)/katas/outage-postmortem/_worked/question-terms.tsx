/** Explains the terms that one of the six questions uses. */
import { eightFallacies } from '#content/katas/outage-postmortem/choices.ts';
import type { Question } from '#content/katas/outage-postmortem/questions.ts';

export function QuestionTerms({ question: { id, terms } }: { question: Question }) {
  return (
    <div className="mb-3 text-13 text-ink-2">
      <p>
        {terms} {id === 'fallacy' && 'There are eight:'}
      </p>
      {id === 'fallacy' && (
        <ol className="mt-1 list-inside list-decimal columns-[16rem_2] text-ink" aria-label="The eight fallacies">
          {eightFallacies.map((fallacy) => (
            <li key={fallacy}>{fallacy}</li>
          ))}
        </ol>
      )}
    </div>
  );
}
