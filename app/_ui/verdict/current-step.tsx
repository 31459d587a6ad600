/** Names the step that a verdict in practice is about: the next one, or the one that failed. */
import type { Lesson } from '#contract/verdict/lesson.ts';
import { StepLink } from '../prompt/rule-links.tsx';
import { WithCode } from '../text/with-code.tsx';
import { Meter, stepOutcomes } from './stage-row.tsx';

export function StepMeter({ lesson: { turn, current, titles } }: { lesson: Lesson }) {
  if (current === titles.length) return null;
  return <Meter outcomes={stepOutcomes(titles.length, current, turn === 'tried' ? 'broken' : 'started')} />;
}

export function CurrentStep({ lesson: { turn, current, passed, titles } }: { lesson: Lesson }) {
  const title = titles[current];
  if (title === undefined) return <p className="mt-2 text-13 text-ink-2">Your code passed every step before.</p>;
  const isNext = turn !== 'tried';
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
      <StepLink />
      {passed < current && (
        <p className="basis-full text-ink-2">It doesn’t pass yet: your change fails in a case that worked before.</p>
      )}
    </div>
  );
}
