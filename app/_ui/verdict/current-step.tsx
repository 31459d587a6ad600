/** Names the step that a verdict in practice is about: the next one, or the one that failed. */
import type { Lesson } from '#contract/verdict/lesson.ts';
import { StepLink } from '../prompt/rule-links.tsx';
import { WithCode } from '../text/with-code.tsx';

export function CurrentStep({ lesson: { turn, passed, titles } }: { lesson: Lesson }) {
  const isNext = turn === 'gained' || turn === 'untried';
  return (
    <div className="current-step" data-next={isNext || undefined}>
      <p>
        <span>
          {isNext ? 'Next, step' : 'Step'} {passed + 1} of {titles.length}:
        </span>{' '}
        <b>
          <WithCode>{titles[passed] ?? ''}</WithCode>
        </b>
      </p>
      <StepLink />
    </div>
  );
}
