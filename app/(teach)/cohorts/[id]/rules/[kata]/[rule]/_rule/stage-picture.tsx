'use client';
/** The execution so far, as large as fits beside the text. A long diagram scrolls to the current event. */
import { useEffect, useId, useMemo } from 'react';
import { describeTrace } from '../../../../../../../_ui/space-time/describe.ts';
import { Drawing } from '../../../../../../../_ui/space-time/drawing.tsx';
import { layoutSpaceTime } from '../../../../../../../_ui/space-time/layout.ts';
import { LegendMarks } from '../../../../../../../_ui/space-time/legend-marks.tsx';
import { legendOf } from '../../../../../../../_ui/space-time/legend.ts';
import { soFar } from '../../../../../../../_ui/space-time/so-far.ts';
import { useWidth } from '../../../../../../../_ui/space-time/use-width.ts';
import type { Told } from '../../../../../../../_ui/verdict/up-to.ts';
import type { Frame } from './frames.ts';

/** The width that a diagram is designed for, and the narrowest that is legible, in pixels. */
const usualWidth = 430;
const leastWidth = 250;

export function StagePicture({ frame, told, zoom }: { frame: Frame; told: Told; zoom: number }) {
  const id = useId();
  const [box, width] = useWidth<HTMLDivElement>(860);
  const { trace, violatedAt, causes, arrivesLater } = told;
  const drawn = Math.max(leastWidth, Math.round(Math.min(width, usualWidth) / zoom));
  const whole = useMemo(
    () => layoutSpaceTime(trace, { size: 'mini', width: drawn, violatedAt, causes, arrivesLater }),
    [trace, drawn, violatedAt, causes, arrivesLater],
  );
  const layout =
    frame.kind === 'answer' ? whole : soFar(whole, frame.kind === 'event' ? frame.shown : trace.events.length);
  // Reserves room for the whole legend, so that nothing moves when a new sign appears.
  const legendHeight = useMemo(() => legendOf(whole, drawn).height, [whole, drawn]);
  const latest = layout.events.at(-1)?.y ?? 0;
  useEffect(() => {
    const element = box.current;
    if (element) element.scrollTop = (latest * width) / drawn - element.clientHeight * 0.7;
  }, [box, latest, width, drawn]);
  const sofar = { ...trace, events: trace.events.slice(0, frame.kind === 'event' ? frame.shown : undefined) };
  return (
    <div ref={box} className="stage-picture" tabIndex={0} role="region" aria-label="Execution">
      <svg
        className="st st-mini"
        viewBox={`0 0 ${layout.width} ${layout.height + legendHeight}`}
        role="img"
        aria-labelledby={`${id}-title`}
      >
        <title id={`${id}-title`}>{describeTrace(sofar, frame.kind === 'answer' ? violatedAt : undefined)}</title>
        <Drawing layout={layout} id={id} />
        <g transform={`translate(0 ${layout.height})`}>
          <LegendMarks legend={legendOf(layout, drawn)} id={id} />
        </g>
      </svg>
    </div>
  );
}
