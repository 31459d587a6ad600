/** The fifteen concepts' names, each with its shortcut. */
import type { Concept, ConceptId } from '#content/concepts/concept.ts';
import { keyOfConcept } from './concept-keys.ts';
import './choices.css';

export type Choice = Pick<Concept, 'id' | 'name' | 'definition'>;

interface ChoicesProps {
  concepts: readonly Choice[];
  picks: 1 | 2;
  picked: readonly ConceptId[];
  onPick: (id: ConceptId) => void;
}

export function Choices({ concepts, picks, picked, onPick }: ChoicesProps) {
  return (
    <fieldset className="mt-5">
      <legend className="text-14 font-semibold">
        {picks === 1 ? 'Which concept best explains this story?' : 'Which two concepts together explain this story?'}
      </legend>
      <div className="choices mt-2">
        {concepts.map(({ id, name }, index) => {
          const checked = picked.includes(id);
          return (
            <label key={id} className="choice">
              <input
                type={picks === 1 ? 'radio' : 'checkbox'}
                name="concept"
                value={id}
                checked={checked}
                disabled={picks === 2 && picked.length === 2 && !checked}
                onChange={() => onPick(id)}
              />
              <span className="min-w-0 flex-1">{name}</span>
              <kbd className="max-wide:hidden" aria-hidden="true" translate="no">
                {keyOfConcept(index)}
              </kbd>
            </label>
          );
        })}
      </div>
    </fieldset>
  );
}

/** What the picked concepts mean, so that a beginner can look each one up before answering. */
export function Meanings({ concepts, picked }: Pick<ChoicesProps, 'concepts' | 'picked'>) {
  return (
    <div className="mt-4 grid max-w-[72ch] gap-2 text-ink-2" aria-live="polite">
      {picked.length === 0 && <p>Pick a concept to see what it means.</p>}
      {concepts
        .filter(({ id }) => picked.includes(id))
        .map(({ id, name, definition }) => (
          <p key={id}>
            <b className="font-semibold text-ink">{name}.</b> {definition}
          </p>
        ))}
    </div>
  );
}
