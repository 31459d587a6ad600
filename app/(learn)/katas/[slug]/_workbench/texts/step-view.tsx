/** In practice, the task: one step, with its hint. */
import type { ReactNode } from 'react';
import { anchorOf } from '#ui/prompt/place.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { Meter, stepOutcomes } from '#ui/verdict/stage-row.tsx';
import type { RenderedStep } from '../props/workbench-props.ts';

interface StepViewProps {
  steps: readonly RenderedStep[];
  /** An index, or the number of steps once all pass. */
  current: number;
  hints: ReactNode;
}

export function StepView({ steps, current, hints }: StepViewProps) {
  const step = steps[current];
  return (
    <div className="prompt" data-step={current + 1}>
      <p id={anchorOf({ kind: 'step' })} className="text-13 text-ink-2">
        {step ? `Step ${current + 1} of ${steps.length}` : `All ${steps.length} steps`}
      </p>
      <Meter outcomes={stepOutcomes(steps.length, current, 'started')} />
      <h2 className="prompt-title pt-2">
        <WithCode>{step?.title ?? 'Your code passes'}</WithCode>
      </h2>
      <div className="prose prose-close mt-3">
        {step?.body ?? <p>You have built the whole kata, one step at a time.</p>}
      </div>
      {step && current === 0 && <p className="mt-3 text-13 text-ink-2">Write only this step, then choose Submit.</p>}
      {step && <div className="mt-5">{hints}</div>}
    </div>
  );
}
