'use client';
/**
 * The execution so far, as large as fits beside the text. A long diagram scrolls to the current event, between the
 * lanes' names and the legend, which stay in view.
 */
import { useEffect, useId, useMemo, useRef } from 'react';
import { useBox } from '#ui/browser/use-box.ts';
import { layoutSpaceTime } from '#ui/execution/diagram/layout/layout.ts';
import { legendOf } from '#ui/execution/diagram/layout/legend.ts';
import { soFar } from '#ui/execution/diagram/layout/so-far.ts';
import { Drawing } from '#ui/execution/diagram/svg/drawing.tsx';
import { LegendMarks } from '#ui/execution/diagram/svg/legend-marks.tsx';
import { PinnedHeads } from '#ui/execution/diagram/svg/pinned-heads.tsx';
import { describeTrace } from '#ui/execution/story/describe.ts';
import type { Told } from '#ui/execution/story/trim.ts';
import type { Frame } from './frames.ts';

/** The width that a diagram is designed for, and the narrowest that is legible, in pixels. */
const usualWidth = 430;
const leastWidth = 250;
/** A diagram shrinks to fit the screen's height, but the back row can read no less than this magnification. */
const leastScale = 1.4;
/** Pixels on each side, because a long time on the axis juts out. */
const margin = 12;

export function StagePicture({ frame, told, zoom }: { frame: Frame; told: Told; zoom: number }) {
  const id = useId();
  const [box, size] = useBox<HTMLDivElement>();
  const scroller = useRef<HTMLDivElement>(null);
  const { width, height } = size ?? { width: 860, height: 740 };
  const { trace, violatedAt, causes, arrivesLater } = told;
  const room = width - 2 * margin;
  const drawn = Math.max(leastWidth, Math.round(Math.min(room, usualWidth) / zoom));
  const whole = useMemo(
    () => layoutSpaceTime(trace, { size: 'mini', width: drawn, violatedAt, causes, arrivesLater }),
    [trace, drawn, violatedAt, causes, arrivesLater],
  );
  const layout =
    frame.kind === 'answer' ? whole : soFar(whole, frame.kind === 'event' ? frame.shown : trace.events.length);
  // Reserves room for the whole legend, so that nothing moves when a new sign appears.
  const legendHeight = useMemo(() => legendOf(whole, drawn).height, [whole, drawn]);
  const fitting = ((height - 1) / (whole.height + legendHeight)) * Math.max(1, zoom);
  const scale = Math.min(room / drawn, Math.max(leastScale * zoom, fitting));
  const latest = layout.rule?.y ?? layout.events.at(-1)?.y ?? 0;
  useEffect(() => {
    const element = scroller.current;
    if (element) element.scrollTop = latest * scale - element.clientHeight * 0.8;
  }, [latest, scale]);
  const sofar = { ...trace, events: trace.events.slice(0, frame.kind === 'event' ? frame.shown : undefined) };
  return (
    <div ref={box} className="stage-picture">
      <div ref={scroller} className="stage-scroller" tabIndex={0} role="region" aria-label="Execution">
        <div className="st-sheet" style={{ width: drawn * scale }}>
          <svg
            className="st st-mini"
            viewBox={`0 0 ${layout.width} ${layout.height}`}
            role="img"
            aria-labelledby={`${id}-title`}
          >
            <title id={`${id}-title`}>{describeTrace(sofar, frame.kind === 'answer' ? violatedAt : undefined)}</title>
            <Drawing layout={layout} id={id} heads={false} />
          </svg>
          <PinnedHeads layout={layout} />
        </div>
      </div>
      <svg
        className="st st-mini"
        viewBox={`0 0 ${drawn} ${legendHeight}`}
        width={drawn * scale}
        height={legendHeight * scale}
        role="group"
        aria-label="Diagram legend"
      >
        <LegendMarks legend={legendOf(layout, drawn)} id={id} />
      </svg>
    </div>
  );
}
