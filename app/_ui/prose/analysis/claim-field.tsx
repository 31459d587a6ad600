'use client';
/** The choices with which an answer begins. */
import { useId } from 'react';
import { choices } from '#content/katas/outage-postmortem/choices.ts';
import { chosenFor, knownClaims, type Claims } from '#content/katas/outage-postmortem/claims.ts';
import type { Question } from '#content/katas/outage-postmortem/questions.ts';
import '../claims.css';

interface ClaimFieldProps {
  question: Question;
  claims: Claims;
  readOnly: boolean;
  onChange(claims: string[]): void;
}

export function ClaimField({ question, claims, readOnly, onChange }: ClaimFieldProps) {
  const group = useId();
  const chosen = chosenFor(question, claims).map(({ id }) => id);
  const isSingle = question.picks === 1;
  const turn = (id: string, on: boolean) => {
    const kept = claims.filter((one) => (isSingle ? !chosen.includes(one) : one !== id));
    onChange(knownClaims(on ? [...kept, id] : kept));
  };
  return (
    <fieldset className="claim-field" disabled={readOnly}>
      <legend>{question.claim}:</legend>
      <div>
        {choices[question.id].map(({ id, name, fact }) => (
          <label key={id}>
            <input
              type={isSingle ? 'radio' : 'checkbox'}
              name={group}
              value={id}
              checked={chosen.includes(id)}
              disabled={!isSingle && chosen.length === question.picks && !chosen.includes(id)}
              onChange={({ target }) => turn(id, target.checked)}
            />
            <span>
              {name} {fact && <small>{fact}</small>}
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
