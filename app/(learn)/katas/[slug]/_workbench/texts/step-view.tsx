/** In practice, the task: the step being written, with its hint, or an earlier one that the learner asks for. */
import { ArrowLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { buttonClass } from '#ui/controls/button.tsx';
import { Fold } from '#ui/controls/fold.tsx';
import { anchorOf } from '#ui/prompt/place.ts';
import { EarlierStepLink } from '#ui/prompt/step-links.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { AuthorText } from '#ui/text/with-code.tsx';
import { Meter, stepOutcomes } from '#ui/verdict/stage-row.tsx';
import type { RenderedStep } from '../props/workbench-props.ts';
import type { LessonState } from './use-lesson.ts';

interface StepViewProps extends LessonState {
  steps: readonly RenderedStep[];
  hints: ReactNode;
  /** It stays mounted behind an earlier step, so that its open hints are still there on the way back. */
  hidden: boolean;
}

const endings = {
  passes: {
    title: 'Your code passes',
    text: 'No step is left. To take them again, choose Start over in the Editor menu.',
  },
  relapse: {
    title: 'Your code passed, and now fails',
    text: 'The verdict shows how. Mend it, or choose Start over in the Editor menu to take the steps again.',
  },
};

export function StepView({ steps, current, news, look, isRecipeOpen, setRecipeOpen, hints, hidden }: StepViewProps) {
  const step = steps[current];
  const ending = endings[news === 'relapse' ? 'relapse' : 'passes'];
  const recipe = <div className="prose prose-close">{step?.body ?? <p>{ending.text}</p>}</div>;
  return (
    <div className="prompt" data-step={current + 1} hidden={hidden}>
      <p id={anchorOf({ kind: 'step' })} className="text-13 text-ink-2">
        {step ? `Step ${current + 1} of ${steps.length}` : `All ${steps.length} steps`}
      </p>
      <Meter outcomes={stepOutcomes(steps.length, current, 'started')} />
      <h2 className="prompt-title pt-2 pb-3">
        <AuthorText>{step?.title ?? ending.title}</AuthorText>
      </h2>
      {look ? (
        <>
          <p className="mb-2 text-13 text-ink-2">The verdict shows how your code goes wrong without this step.</p>
          <div className="prose prose-close">{look}</div>
          <div className="verdict-folds step-recipe">
            <Fold
              key={current}
              title="What to write"
              open={isRecipeOpen}
              onToggle={({ currentTarget }) => setRecipeOpen(currentTarget.open)}
            >
              {recipe}
            </Fold>
          </div>
        </>
      ) : (
        recipe
      )}
      {step && current === 0 && <p className="mt-3 text-13 text-ink-2">Write only this step, then choose Submit.</p>}
      {(step || news === 'relapse') && <div className="mt-5">{hints}</div>}
      <EarlierSteps steps={steps.slice(0, current)} />
    </div>
  );
}

function EarlierSteps({ steps }: { steps: readonly RenderedStep[] }) {
  if (steps.length === 0) return null;
  return (
    <div className="verdict-folds print:hidden">
      <Fold title="Earlier steps" aside={steps.length}>
        <ol className="earlier-steps">
          {steps.map(({ title }, index) => (
            <li key={index}>
              <EarlierStepLink step={index + 1}>
                <AuthorText>{title}</AuthorText>
              </EarlierStepLink>
            </li>
          ))}
        </ol>
      </Fold>
    </div>
  );
}

/** `number` counts from 1. The note comes first, because following an earlier step to the letter may undo a later one. */
export function EarlierStep({ steps, number, current }: Pick<StepViewProps, 'steps' | 'current'> & { number: number }) {
  const { title, body } = steps[number - 1]!;
  return (
    <div className="prompt" data-earlier-step={number}>
      <p id={anchorOf({ kind: 'step', step: number })} className="text-13 text-ink-2">
        Step {number} of {steps.length} is an earlier step. Keep what later steps have changed.
      </p>
      <h2 className="prompt-title pt-4">
        <AuthorText>{title}</AuthorText>
      </h2>
      <div className="prose prose-close mt-3">{body}</div>
      <a className={buttonClass({}, 'mt-5')} href={`#${anchorOf({ kind: 'step' })}`}>
        <ArrowLeft {...smallIcon} />
        {current < steps.length ? `Back to step ${current + 1}` : 'Back'}
      </a>
    </div>
  );
}
