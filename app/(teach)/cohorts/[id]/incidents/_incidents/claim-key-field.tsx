'use client';
/** An own incident's verdict on each choice, with a reason if the instructor has one. */
import { useId } from 'react';
import { choices, type Choice } from '#content/katas/outage-postmortem/choices.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { claimVerdicts, type ClaimKey } from '#content/prose/claim-verdicts.ts';
import { Fold } from '#ui/controls/fold.tsx';

interface ClaimKeyFieldProps {
  value: ClaimKey;
  error: string | null;
  onChange(value: ClaimKey): void;
}

export function ClaimKeyField({ value, error, onChange }: ClaimKeyFieldProps) {
  const note = useId();
  return (
    <fieldset name="claimKey" tabIndex={-1} aria-describedby={note} className="min-w-0 outline-none">
      <legend className="field-label">Claims (optional)</legend>
      <p id={note} className={`hint mt-0 ${error === null ? '' : 'text-shu'}`} aria-live="polite">
        {error ??
          'The site checks each question that has a right choice. Say why it is right: a wrong claim without a reason of its own gets that one. Learners see the results with the model answer, or at once while the incident earns no points.'}
      </p>
      <div className="verdict-folds mt-2">
        {questions.map(({ id, claim }, index) => {
          const right = choices[id].filter((choice) => value[choice.id]?.verdict === 'right').length;
          return (
            <Fold key={id} title={`${index + 1}. ${claim}`} aside={right === 0 ? 'not checked' : `${right} right`}>
              {choices[id].map((choice) => (
                <ChoiceRow
                  key={choice.id}
                  choice={choice}
                  entry={value[choice.id] ?? { verdict: 'wrong', why: '' }}
                  onChange={(entry) => onChange({ ...value, [choice.id]: entry })}
                />
              ))}
            </Fold>
          );
        })}
      </div>
    </fieldset>
  );
}

interface ChoiceRowProps {
  choice: Choice;
  entry: ClaimKey[string];
  onChange(entry: ClaimKey[string]): void;
}

const verdictNames = { right: 'Right', defensible: 'Defensible', wrong: 'Wrong' };

function ChoiceRow({ choice: { name, fact }, entry, onChange }: ChoiceRowProps) {
  const group = useId();
  return (
    <div className="grid items-center gap-x-3 gap-y-1 pb-3 text-13 wide:grid-cols-[1fr_auto_1fr] wide:pb-2">
      <p>
        {name} <span className="block text-12 text-ink-3">{fact}</span>
      </p>
      <span className="segmented segmented-small justify-self-start" role="radiogroup" aria-label={name}>
        {claimVerdicts.map((verdict) => (
          <label key={verdict}>
            <input
              type="radio"
              className="sr-only"
              name={group}
              checked={entry.verdict === verdict}
              onChange={() => onChange({ ...entry, verdict })}
            />
            {verdictNames[verdict]}
          </label>
        ))}
      </span>
      <input
        className="input"
        dir="auto"
        autoComplete="off"
        placeholder="Why"
        aria-label={`Why: ${name}`}
        value={entry.why}
        onChange={({ target }) => onChange({ ...entry, why: target.value })}
      />
    </div>
  );
}
