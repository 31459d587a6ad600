/**
 * Draws a whole execution for export, because the page draws only what is near its viewport, at the window's width. It
 * renders off screen, since only a page can compute its styles.
 */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { ofKata } from '#content/find-words.ts';
import type { Unfolded } from '#content/words/columns.ts';
import { layoutSpaceTime, type SpaceTimeLayout } from '../diagram/layout/layout.ts';
import { type Legend, legendOf } from '../diagram/layout/legend.ts';
import { within } from '../diagram/layout/window.ts';
import { turnedHeadsWidth } from '../diagram/shapes/heads.ts';
import { columnsFor } from '../diagram/shapes/lane-order.ts';
import { type Direction, measuresOf } from '../diagram/shapes/sizes.ts';
import { Drawing } from '../diagram/svg/drawing.tsx';
import { Heads } from '../diagram/svg/heads.tsx';
import { LegendMarks } from '../diagram/svg/legend-marks.tsx';
import { penOf } from '../diagram/svg/pen.ts';
import { type Shown, withoutLaterEvents } from '../story/execution.ts';
import { linesOf } from '../story/fold.ts';
import { withCause } from '../story/with-cause.ts';
import type { ExportedExecution } from './execution-file.ts';

/** How the viewer shows the execution. */
export interface Look {
  direction: Direction;
  /** Whether causes are lit and all else is faint. */
  cone: boolean;
  unfolded?: Unfolded;
}

export interface Sheet {
  /** In pixels. Along the time axis it is at most `lengthMax`. */
  box: { x: number; y: number; width: number; height: number };
  /** Whether the execution is longer than the sheet, which then shows its end, including the violation. */
  cut: boolean;
  /** Goes at the bottom. */
  legend: Legend;
}

/** Pixels between two lanes, enough for their labels. */
const laneGap: Record<Direction, number> = { down: 230, right: 150 };
/** Room for the lane names if the sheet starts in the middle of the execution. */
const headRoom = ({ direction, measures }: SpaceTimeLayout): number =>
  direction === 'down' ? measures.heads + 9 : turnedHeadsWidth;

/**
 * Draws `execution`, passes the drawing to `take`, and removes it again. `lengthMax` is in pixels along the time axis.
 */
export function withWholeDrawing<T>(
  execution: ExportedExecution,
  { direction, cone, unfolded }: Look,
  lengthMax: number,
  take: (svg: SVGSVGElement, sheet: Sheet) => T,
): T {
  const shown = withoutLaterEvents(ofKata(execution.kata, withCause(execution, execution.cause)));
  const layout = layoutOf({ ...shown, unfolded }, direction, execution.invariant);
  const to = endOf(layout, shown, lengthMax);
  const from = Math.max(0, to - lengthMax);
  const sheet = sheetOf(layout, from, to);
  const place = document.createElement('div');
  place.className = 'picture';
  place.dataset.cone = cone ? 'lit' : 'off';
  place.style.cssText = 'position: fixed; left: 200vw; width: 1px; height: 1px; overflow: hidden';
  place.setAttribute('aria-hidden', 'true');
  document.body.append(place);
  const root = createRoot(place);
  try {
    flushSync(() => root.render(<Whole layout={layout} sheet={sheet} from={from} to={to} />));
    return take(place.querySelector('svg')!, sheet);
  } finally {
    root.unmount();
    place.remove();
  }
}

function layoutOf(
  { trace, causes, violatedAt, unfolded }: Shown,
  direction: Direction,
  rule?: string,
): SpaceTimeLayout {
  const { axis, side } = measuresOf('full', direction);
  const kept = new Set([...causes, violatedAt ?? -1]);
  return layoutSpaceTime(trace, {
    size: 'full',
    width: Math.round(axis + laneGap[direction] * (columnsFor(trace, unfolded).length - 1 + 2 * side)),
    direction,
    causes,
    violatedAt,
    lines: linesOf(trace, kept),
    rule,
    unfolded,
  });
}

/** The sheet ends with the execution, or soon after the violation if it would otherwise miss it. */
function endOf({ height, ys }: SpaceTimeLayout, { violatedAt }: Shown, lengthMax: number): number {
  const broken = violatedAt === undefined ? undefined : ys[violatedAt];
  const soonAfter = lengthMax / 10;
  return broken === undefined || height - broken < lengthMax - soonAfter ? height : broken + soonAfter;
}

function sheetOf(layout: SpaceTimeLayout, from: number, to: number): Sheet {
  const { direction, width } = layout;
  const cut = from > 0;
  const start = cut ? from - headRoom(layout) : 0;
  const along = to - start;
  const drawn =
    direction === 'right' ? { x: start, y: 0, width: along, height: width } : { x: 0, y: start, width, height: along };
  const legend = legendOf(layout, drawn.width);
  return { box: { ...drawn, height: drawn.height + legend.height }, cut, legend };
}

function Whole({ layout, sheet, from, to }: { layout: SpaceTimeLayout; sheet: Sheet; from: number; to: number }) {
  const { box, cut, legend } = sheet;
  const pen = penOf(layout.direction);
  const window =
    layout.direction === 'right' ? { ...box, x: from, width: to - from } : { ...box, y: from, height: to - from };
  return (
    <svg
      className="st st-full"
      viewBox={`${box.x} ${box.y} ${box.width} ${box.height}`}
      width={box.width}
      height={box.height}
    >
      <clipPath id="execution-window">
        <rect {...window} />
      </clipPath>
      <g transform={`translate(${box.x} ${box.y})`}>
        <Heads layout={layout} pen={pen} />
      </g>
      <g clipPath={cut ? 'url(#execution-window)' : undefined}>
        <Drawing layout={within(layout, { from, to })} id="execution" heads={false} />
      </g>
      <g transform={`translate(${box.x} ${box.y + box.height - legend.height})`}>
        <LegendMarks legend={legend} id="execution" />
      </g>
    </svg>
  );
}
