'use client';
/** The static parts of the large diagram: the marks near the viewport with their targets, and the lane names. */
import { type KeyboardEvent, memo, useMemo } from 'react';
import type { Telling } from '#content/words/telling.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Relation } from '../story/happened-before.ts';
import { momentOf, namesOf } from '../story/names.ts';
import type { SpaceTimeLayout } from './layout/layout.ts';
import { legendOf } from './layout/legend.ts';
import type { Window } from './layout/window.ts';
import { turnedHeadsWidth } from './shapes/heads.ts';
import { Drawing } from './svg/drawing.tsx';
import { Heads } from './svg/heads.tsx';
import { LegendMarks } from './svg/legend-marks.tsx';
import { penOf } from './svg/pen.ts';
import { Words } from './svg/words-mark.tsx';

interface MarksProps {
  trace: Trace;
  layout: SpaceTimeLayout;
  /** The part of the layout near the viewport. */
  part: SpaceTimeLayout;
  telling: Telling;
  id: string;
  title: string;
  description: string;
  /** Pixels along the time axis. */
  from: number;
  to: number;
  relations?: readonly (Relation | null)[];
  onPick: (index: number) => void;
  onPoint: (index: number | null) => void;
}

export const PictureMarks = memo(function PictureMarks(props: MarksProps) {
  const { trace, layout, part, telling, id, title, description, from, to, relations, onPick, onPoint } = props;
  const sheet = sheetOf(layout, { from, to });
  const pen = penOf(layout.direction);
  const names = useMemo(() => namesOf(trace), [trace]);
  const spoken = (index: number) => {
    const { node } = trace.events[index]!;
    const { action, outcome } = telling.event(index);
    return `${names.head(node)}, ${momentOf(trace, index)}: ${action}${outcome ? `; ${outcome}` : ''}`;
  };
  const pressed = (event: KeyboardEvent, index: number) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onPick(index);
  };
  return (
    <svg
      className={`st st-${layout.size}`}
      {...sheet}
      role="group"
      aria-labelledby={`${id}-title`}
      aria-describedby={`${id}-desc`}
      onPointerLeave={() => onPoint(null)}
    >
      <title id={`${id}-title`}>{title}</title>
      <desc id={`${id}-desc`}>{description}</desc>
      <Drawing layout={part} id={id} relations={relations} heads={false} words={false} />
      {part.events.map((mark) => {
        const { x, y } = pen.at(mark);
        return (
          <circle
            key={mark.index}
            className="target target-pick"
            data-event={mark.index}
            cx={x}
            cy={y}
            r="12"
            role="button"
            aria-label={spoken(mark.index)}
            tabIndex={-1}
            onClick={() => onPick(mark.index)}
            onKeyDown={(event) => pressed(event, mark.index)}
            onPointerEnter={() => onPoint(mark.index)}
            onFocus={() => onPoint(mark.index)}
            onBlur={() => onPoint(null)}
          />
        );
      })}
    </svg>
  );
});

interface WordsProps {
  layout: SpaceTimeLayout;
  part: SpaceTimeLayout;
  near: Window;
}

/** Labels lie over the veil. Each is faint until its event has happened. */
export const PictureWords = memo(function PictureWords({ layout, part, near }: WordsProps) {
  return (
    <svg className={`st st-${layout.size} picture-words`} {...sheetOf(layout, near)} aria-hidden="true">
      <Words layout={part} />
    </svg>
  );
});

/** Positions an SVG that covers only part of the time axis. */
function sheetOf(layout: SpaceTimeLayout, { from, to }: Window) {
  const start = Math.max(0, from);
  const length = Math.max(1, Math.min(layout.height, to) - start);
  const turned = layout.direction === 'right';
  const [left, top, width, height] = turned ? [start, 0, length, layout.width] : [0, start, layout.width, length];
  return {
    viewBox: `${left} ${top} ${width} ${height}`,
    width,
    height,
    style: { position: 'absolute', left, top },
  } as const;
}

/** The lanes' names stay in view while the time scrolls by. */
export const PictureHeads = memo(function PictureHeads({ layout }: { layout: SpaceTimeLayout }) {
  const turned = layout.direction === 'right';
  const [width, height] = turned ? [turnedHeadsWidth, layout.width] : [layout.width, layout.measures.heads + 5];
  return (
    <div className="picture-heads" style={{ width, height }}>
      <svg className="st" width={width} height={height} aria-hidden="true">
        <Heads layout={layout} pen={penOf(layout.direction)} />
      </svg>
    </div>
  );
});

interface LegendProps {
  layout: SpaceTimeLayout;
  width: number;
  id: string;
}

/** Goes below the diagram, and is as wide as the viewport. */
export const PictureLegend = memo(function PictureLegend({ layout, width, id }: LegendProps) {
  const legend = useMemo(() => legendOf(layout, width), [layout, width]);
  return (
    <svg className="st picture-legend" width={width} height={legend.height} role="group" aria-label="Diagram legend">
      <LegendMarks legend={legend} id={id} />
    </svg>
  );
});
