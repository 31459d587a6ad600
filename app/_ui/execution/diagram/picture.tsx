'use client';
/**
 * The large space-time diagram with a cursor. It is laid out once: a step moves only the veil, the time tag and the
 * ring, and redraws no marks. It draws only what is near the viewport.
 */
import { useCallback, useEffect, useId, useMemo, useRef, useState } from 'react';
import { wordsOf } from '#content/find-words.ts';
import type { Unfolded } from '#content/words/columns.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { type BoxSize, useBox } from '#ui/browser/use-box.ts';
import { eventsToOpenOn } from '../story/deciding-event.ts';
import { describeTrace } from '../story/describe.ts';
import type { Line } from '../story/fold.ts';
import { causality, relationsTo } from '../story/happened-before.ts';
import { tellingOf } from '../story/telling.ts';
import { FurtherMarks } from './further-marks.tsx';
import { stopAt } from './layout/cursor.ts';
import { layoutSpaceTime } from './layout/layout.ts';
import { within } from './layout/window.ts';
import { PictureCursor } from './picture-cursor.tsx';
import { PictureHeads, PictureLegend, PictureMarks, PictureWords } from './picture-parts.tsx';
import { EventTip } from './picture-tip.tsx';
import { columnsFor } from './shapes/lane-order.ts';
import type { Direction } from './shapes/sizes.ts';
import { legendRoom, type Scroller, useInView, useNear } from './use-scrolling.ts';

/** The trace, its lines and its causes must keep their identity between renders, or the diagram is laid out again. */
export interface PictureProps {
  trace: Trace;
  /** The diagram replaces each fold's time with its text. */
  lines: readonly Line[];
  violatedAt?: number;
  causes?: readonly number[];
  /** The lane of the node that is at fault or waiting. */
  atFault?: number;
  /** The broken rule's id, for the words at the violation. */
  rule?: string;
  unfolded?: Unfolded;
  /** The latest event that has happened; `null`: everything has. */
  cursor: number | null;
  onPick: (index: number) => void;
  direction: Direction;
  /** Whether causes are lit and all else is faint. */
  cone: boolean;
  title: string;
  className?: string;
}

export function Picture(props: PictureProps) {
  const { title, className = '', direction, cone } = props;
  const [box, size] = useBox<HTMLDivElement>();
  return (
    <div
      ref={box}
      className={`picture picture-${direction} ${className}`}
      data-cone={cone ? 'lit' : 'off'}
      tabIndex={0}
      role="region"
      aria-label={title}
    >
      {size && <Sized {...props} size={size} scroller={box} />}
    </div>
  );
}

/** From this width on, whole labels fit. */
const wide = 560;

/** A lane's minimum width in pixels. If the lanes do not fit, the diagram scrolls. */
const leastLane = { down: 44, right: 64 };

function Sized({ size, scroller, ...props }: PictureProps & { size: BoxSize; scroller: Scroller }) {
  const { trace, lines, violatedAt, causes, atFault, rule, unfolded, cursor, onPick, direction, title } = props;
  const id = useId();
  const telling = useMemo(() => tellingOf(trace, { violatedAt, causes, rule }), [trace, violatedAt, causes, rule]);
  const turned = direction === 'right';
  const beneath = size.height - legendRoom;
  const [room, along, fill] = turned ? [beneath, size.width, size.width] : [size.width, size.height, beneath];
  const columns = useMemo(() => columnsFor(trace, unfolded).length, [trace, unfolded]);
  const across = Math.max(room, columns * leastLane[direction]);
  const scale = size.width >= wide ? 'full' : 'mini';
  const layout = useMemo(
    () =>
      layoutSpaceTime(trace, {
        size: scale,
        width: across,
        fill,
        direction,
        violatedAt,
        causes,
        lines,
        telling,
        unfolded,
      }),
    [trace, scale, across, fill, direction, violatedAt, causes, lines, telling, unfolded],
  );
  const stop = useMemo(
    () => (cursor === null ? null : stopAt(layout, cursor, violatedAt)),
    [layout, cursor, violatedAt],
  );
  const near = useNear(scroller, along, turned);
  const part = useMemo(() => within(layout, near), [layout, near]);
  const pick = useLatest(onPick);
  const [openedAt, setOpenedAt] = useState(cursor);
  if (openedAt !== null && cursor !== openedAt) setOpenedAt(null);
  const opening = useMemo(
    () =>
      openedAt === null ? null : [openedAt, ...eventsToOpenOn({ trace, violatedAt, causes: causes ?? [], atFault })],
    [openedAt, trace, violatedAt, causes, atFault],
  );
  useInView(scroller, layout, stop, opening);
  const description = useMemo(() => describeTrace(trace, violatedAt, unfolded), [trace, violatedAt, unfolded]);
  const [pointed, setPointed] = useState<number | null>(null);
  const direct = useMemo(() => (wordsOf(trace).diagram.showsCausality ? causality(trace) : null), [trace]);
  const relations = useMemo(
    () => (direct && pointed !== null ? relationsTo(direct, pointed) : undefined),
    [direct, pointed],
  );
  const [width, height] = turned ? [layout.height, layout.width] : [layout.width, layout.height];
  return (
    <>
      <FurtherMarks scroller={scroller} layout={layout} onPick={pick} />
      <div className="picture-sheet" style={{ width, height }}>
        <PictureMarks
          trace={trace}
          layout={layout}
          part={part}
          telling={telling}
          id={id}
          title={title}
          relations={relations}
          onPick={pick}
          from={near.from}
          to={near.to}
          onPoint={setPointed}
          description={description}
        />
        {stop && cursor !== null && (
          <PictureCursor trace={trace} layout={layout} stop={stop} cursor={cursor} part={part} />
        )}
        <PictureWords layout={layout} part={part} near={near} />
        <PictureHeads layout={layout} />
        {pointed !== null && (
          <EventTip trace={trace} layout={layout} telling={telling} pointed={pointed} relations={relations} />
        )}
      </div>
      <PictureLegend layout={layout} width={size.width} id={id} />
    </>
  );
}

/** Returns a stable callback, because a new one would redraw every mark. */
function useLatest(onPick: (index: number) => void): (index: number) => void {
  const latest = useRef(onPick);
  useEffect(() => {
    latest.current = onPick;
  });
  return useCallback((index) => latest.current(index), []);
}
