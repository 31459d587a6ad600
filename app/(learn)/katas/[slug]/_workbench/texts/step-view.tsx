/** In practice, the task: one step, with its hint. */
import type { ReactNode } from 'react';
import { anchorOf } from '#ui/prompt/place.ts';
import { AuthorText } from '#ui/text/with-code.tsx';
import { Meter, stepOutcomes } from '#ui/verdict/stage-row.tsx';
import type { RenderedStep } from '../props/workbench-props.ts';
import type { LessonPlace } from './use-lesson.ts';

interface StepViewProps extends LessonPlace {
  steps: readonly RenderedStep[];
  hints: ReactNode;
}

export function StepView({ steps, current, broken, hints }: StepViewProps) {
  const step = steps[current];
  const outcomes = stepOutcomes(steps.length, current, 'started');
  return (
    <div className="prompt" data-step={current + 1}>
      <p id={anchorOf({ kind: 'step' })} className="text-13 text-ink-2">
        {step ? `Step ${current + 1} of ${steps.length}` : `All ${steps.length} steps`}
      </p>
      <Meter outcomes={broken === null ? outcomes : outcomes.with(broken, 'broken')} />
      <h2 className="prompt-title pt-2">
        <AuthorText>{step?.title ?? 'Your code passes'}</AuthorText>
      </h2>
      <div className="prose prose-close mt-3">
        {step?.body ?? <p>No step is left. To take them again, choose Start over in the Editor menu.</p>}
      </div>
      {step && current === 0 && <p className="mt-3 text-13 text-ink-2">Write only this step, then choose Submit.</p>}
      {broken !== null && <BrokenAgain number={broken + 1} {...steps[broken]!} />}
      {step && <div className="mt-5">{hints}</div>}
    </div>
  );
}

function BrokenAgain({ number, title, body }: RenderedStep & { number: number }) {
  return (
    <section className="prompt-part border-t border-line pt-4">
      <h3 className="text-shu">
        Step {number} no longer passes: <AuthorText>{title}</AuthorText>
      </h3>
      <p className="mb-3 text-13 text-ink-2">Mend it, but keep what later steps have changed. It said:</p>
      <div className="prose prose-close">{body}</div>
    </section>
  );
}
