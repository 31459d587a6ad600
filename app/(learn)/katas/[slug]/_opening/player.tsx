'use client';
/** Steps through a correct execution. It never plays by itself. Without scripts, and on paper, it shows every event. */
import { useMemo } from 'react';
import type { OpeningExample } from '#content/opening/opening.ts';
import { leadToStart } from '#ui/attempt/start/ways-to-start.tsx';
import { LogBoxes } from '#ui/execution/logs/log-boxes.tsx';
import { Figure } from '#ui/opening/figure.tsx';
import { StepBar, useSteps } from '#ui/opening/step-bar.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';
import type { Drawings } from './layouts.ts';

interface PlayerProps extends Pick<OpeningExample, 'caption' | 'steps'> {
  /** From `drawingsOf`. */
  drawings: string;
  /** Set if the page has the kata's start form, to which the last event then leads. */
  leadsToStart?: boolean;
}

export function Player({ caption, steps, drawings, leadsToStart }: PlayerProps) {
  const { layouts, logs } = useMemo(() => JSON.parse(drawings) as Drawings, [drawings]);
  const stepping = useSteps(steps.length);
  const { event } = steps[stepping.index]!;
  const sentences = steps.map(({ event, sentence }) => <AuthorText key={event}>{sentence}</AuthorText>);
  return (
    <figure className="@container flex flex-col wrap-anywhere">
      <figcaption className="px-4 pt-4 pb-3 max-wide:py-2">
        <b className="text-16">
          <AuthorText>{caption}</AuthorText>
        </b>{' '}
        <span className="block text-13 text-ink-3">
          One possible execution. Time runs down, and arrows are messages.
        </span>
      </figcaption>
      {logs && (
        <div className="px-2.5 pb-3 print:hidden noscript:hidden">
          <LogBoxes logs={logs[stepping.index]!} />
        </div>
      )}
      <Figure layout={layouts.wide} event={event} className="@max-[36rem]:hidden" />
      <Figure layout={layouts.narrow} event={event} className="@min-[36rem]:hidden" />
      <StepBar
        stepping={stepping}
        sentences={sentences}
        {...(leadsToStart && { atEnd: 'Now write it', onEnd: leadToStart })}
        className="bottom-0 bg-panel wide:sticky"
      />
      <ol className="hidden list-decimal space-y-1 border-t border-line py-3 pr-4 pl-9 print:block noscript:block">
        {sentences.map((sentence) => (
          <li key={sentence.key}>{sentence}</li>
        ))}
      </ol>
    </figure>
  );
}
