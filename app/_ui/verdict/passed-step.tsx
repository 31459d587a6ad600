'use client';
/** The learner's own code doing what its last step brought: a small picture to step through. */
import { ChevronLeft, ChevronRight, RotateCcw } from 'lucide-react';
import { use, useMemo, type KeyboardEvent } from 'react';
import { wordsOf, type KataTrace } from '#content/find-words.ts';
import { passedStepName } from '#contract/verdict/execution.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { Button } from '../controls/button.tsx';
import { Link } from '../controls/link.tsx';
import { layoutSpaceTime, type SpaceTimeLayout } from '../execution/diagram/layout/layout.ts';
import { TraceLogs } from '../execution/logs/trace-logs.tsx';
import { describeEvent, outcomeOf } from '../execution/story/describe.ts';
import { executionPath } from '../execution/story/execution.ts';
import { Figure } from '../opening/figure.tsx';
import { useSteps } from '../opening/step-bar.tsx';
import { smallIcon } from '../signs/icon.ts';
import { InAttempt, viewHere } from './step-through.tsx';

/** Pixels. The next step's failure must begin on a laptop's first screen, also below a kata's logs. */
const windowHeights = { usual: 270, belowLogs: 190 };
const width = 376;

/** Pixels of a window that show no past: the lanes' names, a message's label, and what follows the current event. */
const margins = 120;

/**
 * The place in `layout.events` to open at. That is the end, unless the window would then hide a lost or repeated message
 * which is all that went wrong. After a crash or a cut, the recovery matters more.
 */
function firstPlace({ events, messages, lanes, cuts }: SpaceTimeLayout, windowHeight: number): number {
  const mishap = messages.findLast(({ fate, duplicate }) => fate === 'lost' || duplicate);
  if (!mishap || cuts.length > 0 || lanes.some(({ crashes }) => crashes.length > 0)) return events.length - 1;
  return Math.max(
    0,
    events.findLastIndex(({ y }) => y <= mishap.to.y + windowHeight - margins),
  );
}

interface PassedStepProps {
  kata: string;
  sample: Trace;
  /** The last one that passed, counted from 1. */
  step: number;
  submission: string;
}

export function PassedStep({ kata, sample, step, submission }: PassedStepProps) {
  const commands = use(InAttempt);
  const trace = useMemo((): KataTrace => ({ ...sample, kata }), [sample, kata]);
  const layout = useMemo(() => layoutSpaceTime(trace, { size: 'mini', width, tight: true }), [trace]);
  const windowHeight = windowHeights[wordsOf(trace).logs ? 'belowLogs' : 'usual'];
  const count = layout.events.length;
  const { index, isLast, back, forward } = useSteps(count, firstPlace(layout, windowHeight));
  const event = layout.events[index]?.index;
  if (event === undefined) return null;
  const sentence = [describeEvent(trace, event), outcomeOf(trace, event)].filter(Boolean).join('. ');
  const onKeyDown = (pressed: KeyboardEvent) => {
    const move = { ArrowLeft: back, ArrowRight: forward }[pressed.key];
    if (move && !pressed.altKey && !pressed.metaKey) move();
  };
  return (
    <figure className="passed-step">
      <figcaption>
        <b>Step {step} at work</b>
        <Link href={executionPath(submission, passedStepName)} onClick={viewHere(commands, passedStepName)}>
          Open in the viewer
        </Link>
      </figcaption>
      <TraceLogs trace={trace} event={event} className="mb-2" />
      <div className="-mx-3">
        <Figure layout={layout} event={event} windowHeightMax={windowHeight} hasLegend={false} />
      </div>
      <div className="passed-step-bar print:hidden noscript:hidden">
        <Button
          size="square"
          aria-label="Previous event"
          aria-disabled={index === 0}
          onClick={back}
          onKeyDown={onKeyDown}
        >
          <ChevronLeft {...smallIcon} />
        </Button>
        <Button
          size="square"
          aria-label={isLast ? 'From the start' : 'Next event'}
          title={isLast ? 'From the start' : undefined}
          onClick={forward}
          onKeyDown={onKeyDown}
        >
          {isLast ? <RotateCcw {...smallIcon} /> : <ChevronRight {...smallIcon} />}
        </Button>
        <p aria-live="polite" aria-atomic="true" title={sentence}>
          <b>
            {index + 1} of {count}
          </b>{' '}
          {sentence}.
        </p>
      </div>
    </figure>
  );
}
