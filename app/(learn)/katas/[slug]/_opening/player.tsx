'use client';
/** Steps through a correct execution. It never plays by itself. Without scripts, and on paper, it shows every step. */
import type { Opening } from '#content/opening/opening.ts';
import { StepBar, useSteps } from '#ui/opening/step-bar.tsx';
import { Figure } from './figure.tsx';
import type { Layouts } from './layouts.ts';

export function Player({ caption, steps, layouts }: Pick<Opening, 'caption' | 'steps'> & { layouts: Layouts }) {
  const stepping = useSteps(steps.length);
  const { event } = steps[stepping.index]!;
  const sentences = steps.map(({ sentence }) => sentence);
  return (
    <figure className="@container flex flex-col">
      <figcaption className="px-4 pt-4 pb-3">
        <b className="text-16">{caption}</b>{' '}
        <span className="block text-13 text-ink-3">
          An execution: one way that things can go. Time runs down, and arrows are messages.
        </span>
      </figcaption>
      <Figure layout={layouts.wide} event={event} className="@max-[36rem]:hidden" />
      <Figure layout={layouts.narrow} event={event} className="@min-[36rem]:hidden" />
      <StepBar stepping={stepping} sentences={sentences} className="bottom-0 bg-panel wide:sticky" />
      <ol className="hidden list-decimal space-y-1 border-t border-line py-3 pr-4 pl-9 print:block noscript:block">
        {sentences.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ol>
    </figure>
  );
}
