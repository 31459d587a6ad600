/** What an instructor should know before they submit the gradebook. */
import { counted } from '#contract/text/counted.ts';
import type { Checked } from '#server/gradebook/actions.ts';
import type { Caveats } from '#server/gradebook/gradebook.ts';

const have = (count: number): string => `${counted(count, 'learner')} ${count === 1 ? 'has' : 'have'}`;

const sentencesOf = ({ awaitingReview, ungraded, withoutId }: Caveats) =>
  [
    awaitingReview > 0 && `${have(awaitingReview)} 0 points for a kata until you review their written work.`,
    ungraded > 0 && `${have(ungraded)} no grades: see the gradebook’s notes for the reason.`,
    withoutId > 0 && `${have(withoutId)} no student ID.`,
  ].filter((sentence) => sentence !== false);

/** `checked` is null until the server has answered. */
export function GradebookCaveats({ checked }: { checked: Checked | null }) {
  const sentences = checked === null ? [] : checked.kind === 'found' ? sentencesOf(checked.caveats) : [checked.message];
  return (
    <div aria-live="polite">
      {sentences.length > 0 && (
        <div className="note note-ochre mt-2 flex-col gap-1! px-2! py-2!">
          {sentences.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
        </div>
      )}
    </div>
  );
}
