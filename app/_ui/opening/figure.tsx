/** A diagram up to one event, over a faint outline of the rest. The sentences tell it to a screen reader. */
import { useId, type CSSProperties } from 'react';
import type { SpaceTimeLayout } from '#ui/execution/diagram/layout/layout.ts';
import { legendOf } from '#ui/execution/diagram/layout/legend.ts';
import { soFar } from '#ui/execution/diagram/layout/so-far.ts';
import { Drawing } from '#ui/execution/diagram/svg/drawing.tsx';
import { LegendMarks } from '#ui/execution/diagram/svg/legend-marks.tsx';
import { PinnedHeads } from '#ui/execution/diagram/svg/pinned-heads.tsx';

/** Pixels that stay in view below the current event. */
const ahead = 64;

interface FigureProps {
  layout: SpaceTimeLayout;
  event: number;
  /** Pixels. A taller diagram slides, so that it stays on one screen with its sentence. */
  windowHeightMax?: number;
  hasLegend?: boolean;
  className?: string;
}

export function Figure({ layout, event, windowHeightMax = 400, hasLegend = true, className = '' }: FigureProps) {
  const id = useId();
  const { width, height } = layout;
  // These keep the steps' numbers, which `soFar` would hide.
  const events = layout.events.filter(({ index }) => index <= event);
  const now = events.at(-1)!;
  const windowHeight = Math.min(height, windowHeightMax);
  const slid = Math.max(0, Math.min(now.y + ahead, height) - windowHeight);
  const view = { '--shape': `${width} / ${windowHeight}`, '--slid': `${(-100 * slid) / height}%` };
  const legend = legendOf(layout, width);
  return (
    <div className={`mx-auto w-full grow px-3 ${className}`} style={{ maxWidth: width * 1.1 }} aria-hidden="true">
      <div className="opening-window" style={view as CSSProperties}>
        <svg className={`st st-${layout.size} opening-sheet`} viewBox={`0 0 ${width} ${height}`}>
          <g className="opening-whole">
            <Drawing layout={layout} id={id} heads={false} />
          </g>
          <g className="opening-so-far">
            <Drawing layout={{ ...soFar(layout, event + 1), events }} id={`${id}-so-far`} heads={false} />
            <circle className="here" cx={now.x} cy={now.y} r="10" />
          </g>
        </svg>
        <PinnedHeads layout={layout} />
      </div>
      {hasLegend && legend.height > 0 && (
        <svg className="st" viewBox={`0 0 ${width} ${legend.height}`}>
          <LegendMarks legend={legend} id={id} />
        </svg>
      )}
    </div>
  );
}
