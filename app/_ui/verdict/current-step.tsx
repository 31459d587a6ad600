/** Names the step that a verdict in practice is about: the next one, or the one that failed. */
import { use } from 'react';
import type { Lesson } from '#contract/verdict/lesson.ts';
import { StepLink } from '../prompt/rule-links.tsx';
import { InLesson } from '../prompt/step-links.tsx';
import { WithCode } from '../text/with-code.tsx';
import { Meter, stepOutcomes } from './stage-row.tsx';

export function StepMeter({ lesson: { turn, current, titles } }: { lesson: Lesson }) {
  if (current === titles.length) return null;
  return <Meter outcomes={stepOutcomes(titles.length, current, turn === 'tried' ? 'broken' : 'started')} />;
}

interface CurrentStepProps {
  lesson: Lesson;
  /** Whether the failure below shows only that the step is unwritten. */
  showsGap: boolean;
}

export function CurrentStep({ lesson: { turn, current, passed, titles }, showsGap }: CurrentStepProps) {
  const open = use(InLesson);
  const title = titles[current];
  if (title === undefined) return <p className="mt-2 text-13 text-ink-2">Your code passed every step before.</p>;
  const isNext = turn !== 'tried';
  const look = showsGap && open?.current === current && open.look;
  return (
    <div className="current-step" data-next={isNext || undefined}>
      <p>
        <span>
          {isNext ? 'Next, step' : 'Step'} {current + 1} of {titles.length}:
        </span>{' '}
        <b>
          <WithCode>{title}</WithCode>
        </b>
      </p>
      {showsGap && <p className="current-step-note">Without it, your code goes wrong like this.</p>}
      {passed < current && <p className="current-step-note">Your change may have broken a case that worked before.</p>}
      {/* A small window shows the verdict in place of the step. */}
      {look && <div className="prose prose-close mt-2 basis-full wide:hidden">{look}</div>}
      <StepLink>{look ? 'See what to write' : 'Read the step'}</StepLink>
    </div>
  );
}
