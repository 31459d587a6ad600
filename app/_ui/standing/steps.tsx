/** Draws a family's steps as nodes on a line, like events of a process, with its marks below them. */
import { Award, Check } from 'lucide-react';
import { type FamilyStep, stepNames } from '#content/standing/family-steps.ts';
import type { Mark } from '#content/standing/marks.ts';
import { smallIcon } from '../signs/icon.ts';

interface StepsProps {
  steps: readonly FamilyStep[];
  marks?: readonly Mark[];
  /** The steps to stress, because the learner has just reached them. */
  fresh?: readonly FamilyStep['id'][];
  className?: string;
}

export function Steps({ steps, marks = [], fresh = [], className }: StepsProps) {
  return (
    <div className={className}>
      <ol aria-label="How far you are" className="family-steps">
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
      {marks.length > 0 && (
        <ul aria-label="Earned" className="mt-2 flex max-w-[22rem] flex-wrap gap-1.5 text-12">
          {marks.map(({ title, text }) => (
            <li key={title} title={text} className="flex items-center gap-1 rounded-1 bg-ai-soft px-1.5 py-0.5">
              <Award {...smallIcon} className="flex-none text-ai" />
              {title}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
