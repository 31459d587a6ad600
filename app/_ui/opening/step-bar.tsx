'use client';
/** A player's buttons and the current sentence. Without scripts it is hidden, so the page must list the sentences. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useState, type KeyboardEvent, type ReactNode } from 'react';
import { useAwake } from '../browser/use-awake.ts';
import { Button } from '../controls/button.tsx';
import { smallIcon } from '../signs/icon.ts';

/** The first sentence follows the last. */
export function useSteps(count: number, first = 0) {
  const [index, setIndex] = useState(first);
  return {
    index,
    isLast: index === count - 1,
    back: () => setIndex(Math.max(0, index - 1)),
    forward: () => setIndex((index + 1) % count),
  };
}

interface StepBarProps {
  stepping: ReturnType<typeof useSteps>;
  sentences: readonly ReactNode[];
  /** The forward button's label, and below it the one at the last sentence. */
  next?: string;
  atEnd?: string;
  /** What that button then does, instead of going back to the first sentence. */
  onEnd?(): void;
  className?: string;
}

export function StepBar(props: StepBarProps) {
  const { stepping, sentences, next = 'Next event', atEnd = 'From the start', onEnd, className = '' } = props;
  const { index, isLast, back, forward } = stepping;
  const awake = useAwake();
  const onKeyDown = (event: KeyboardEvent) => {
    const move = { ArrowLeft: back, ArrowRight: forward }[event.key];
    if (!move || event.altKey || event.metaKey) return;
    event.preventDefault();
    move();
  };
  const told = (step: number) => (
    <>
      <b className="mr-1">
        {step + 1} of {sentences.length}
      </b>{' '}
      {sentences[step]}
    </>
  );
  return (
    <div
      className={`flex items-center gap-2 border-t border-line px-4 py-2 max-wide:flex-wrap wide:min-h-15 print:hidden noscript:hidden ${className}`}
    >
      <Button onClick={back} onKeyDown={onKeyDown} disabled={!awake} aria-disabled={index === 0}>
        <ChevronLeft {...smallIcon} />
        Back
      </Button>
      <Button
        onClick={isLast && onEnd ? onEnd : forward}
        onKeyDown={onKeyDown}
        disabled={!awake}
        className="min-w-37 border-ai text-ai max-wide:flex-1"
      >
        {isLast ? atEnd : next}
        <ChevronRight {...smallIcon} />
      </Button>
      <div className="grid *:[grid-area:1/1] max-wide:w-full wide:ml-2 wide:flex-1 wide:items-center">
        <p role="status">{told(index)}</p>
        {/* These reserve the height of the longest sentence, so that a step moves nothing. */}
        {sentences.map((_, step) => (
          <p key={step} className="invisible" aria-hidden="true">
            {told(step)}
          </p>
        ))}
      </div>
    </div>
  );
}
