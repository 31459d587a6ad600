'use client';
/**
 * The controls below the three panes: back, forward, go to violation, and a slider over all lines. On a phone they are
 * within thumb reach.
 */
import { ChevronLeft, ChevronRight, SkipBack } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import { grouped } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';
import type { Line } from '#ui/execution/story/fold.ts';
import { DiamondX } from '#ui/signs/diamond-x.ts';
import { icon } from '#ui/signs/icon.ts';
import type { Narration } from './narration.ts';
import { Rail } from './rail.tsx';
import type { Moves } from './use-stepping.ts';

interface StepperProps {
  narration: Narration;
  lines: readonly Line[];
  place: number;
  past: ReadonlySet<number>;
  cursor: number;
  moves: Moves;
  /** Further buttons. */
  children?: ReactNode;
}

export const Stepper = memo(function Stepper(props: StepperProps) {
  const { narration, lines, place, past, cursor, moves, children } = props;
  const { violatedAt } = narration;
  const broken = cursor === violatedAt;
  const last = lines.length - 1;
  const position = `Event ${place + 1} of ${lines.length}`;
  const buttons = [
    { label: 'Go to start', title: 'Go to start, Home', Glyph: SkipBack, off: place <= 0, go: moves.start },
    {
      label: 'Previous event',
      title: 'Previous event, ←',
      Glyph: ChevronLeft,
      off: place <= 0,
      go: () => moves.by(-1),
    },
    { label: 'Next event', title: 'Next event, →', Glyph: ChevronRight, off: place >= last, go: () => moves.by(1) },
    ...(violatedAt === undefined
      ? []
      : [
          {
            label: 'Go to broken rule',
            title: 'Go to broken rule, V',
            Glyph: DiamondX,
            off: broken,
            go: moves.violation,
          },
        ]),
  ];
  return (
    <footer className="stepper">
      <div className="stepper-buttons">
        {buttons.map(({ label, title, Glyph, off, go }) => (
          <Button key={label} size="square" aria-label={label} title={title} aria-disabled={off} onClick={go}>
            <Glyph {...icon} />
          </Button>
        ))}
        {children}
      </div>
      <div className="scrub">
        <Rail lines={lines} past={past} narration={narration} />
        <input
          type="range"
          min={0}
          max={Math.max(0, last)}
          value={Math.max(0, place)}
          aria-label="Event"
          aria-valuetext={`${position}, ${narration.when(cursor)}${broken ? ', broken rule' : ''}`}
          className={broken ? 'broken' : undefined}
          onChange={({ target }) => moves.toLine(target.valueAsNumber)}
        />
      </div>
      <p className="event-n" aria-hidden="true">
        <b>{grouped(place + 1)}</b> of {grouped(lines.length)}
      </p>
      <KeyHints violation={violatedAt !== undefined} />
    </footer>
  );
});

/** Hints with the class `more` are hidden if the slider would become too short. */
const KeyHints = ({ violation }: { violation: boolean }) => (
  <p className="stepper-keys">
    <kbd translate="no">←</kbd>
    <kbd translate="no">→</kbd> event{' '}
    <span className="more">
      <kbd translate="no">[</kbd>
      <kbd translate="no">]</kbd> this node{' '}
    </span>
    {violation && (
      <>
        <kbd translate="no">V</kbd> broken rule{' '}
        <span className="more">
          <kbd translate="no">C</kbd> causes{' '}
        </span>
      </>
    )}
    <kbd translate="no">T</kbd> rotate
  </p>
);
