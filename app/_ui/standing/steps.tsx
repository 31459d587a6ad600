/** Draws a family's steps as nodes on a line, like events of a process. */
import { Check } from 'lucide-react';
import { type FamilyStep, stepNames } from '#content/standing/family-steps.ts';

interface StepsProps {
  steps: readonly FamilyStep[];
  /** The steps to stress, because the learner has just reached them. */
  fresh?: readonly FamilyStep['id'][];
  className?: string;
}

export function Steps({ steps, fresh = [], className = '' }: StepsProps) {
  return (
    <ol aria-label="Steps" className={`family-steps ${className}`}>
      {steps.map(({ id, reached }) => (
        <li key={id} data-step={id} data-reached={reached} data-fresh={fresh.includes(id)}>
          <span className="step-node" aria-hidden="true">
            {reached && <Check size={11} strokeWidth={3.5} />}
          </span>
          {stepNames[id]}
          <span className="sr-only">{reached ? ': done' : ': not yet'}</span>
        </li>
      ))}
    </ol>
  );
}
