'use client';
/**
 * An interactive space-time diagram. Pointing at an event, or reaching it with the arrow keys, shows what happened
 * before it, after it and concurrently. A list below tells the same story.
 */
import { useEffect, useId, useMemo, useRef, useState, type KeyboardEvent, type RefObject } from 'react';
import type { Unfolded } from '#content/words/columns.ts';
import { wholeLanesMost } from '#content/words/key-lanes.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { describeTrace, spokenEvent } from '../story/describe.ts';
import { causality, relationsTo } from '../story/happened-before.ts';
import { EventList } from './event-list.tsx';
import { FurtherMarks } from './further-marks.tsx';
import { layoutSpaceTime } from './layout/layout.ts';
import { within } from './layout/window.ts';
import { PictureLegend } from './picture-parts.tsx';
import { PointedAt } from './pointed-at.tsx';
import { columnsFor } from './shapes/lane-order.ts';
import { Drawing } from './svg/drawing.tsx';
import { PinnedHeads } from './svg/pinned-heads.tsx';
import { usePaneWindow } from './use-pane-window.ts';

export interface SpaceTimeProps {
  trace: Trace;
  /** What the diagram shows, for its accessible name: "Counterexample of vector-merge". */
  title: string;
  violatedAt?: number;
  causes?: readonly number[];
  /** The lane of the node that is at fault or waiting. */
  atFault?: number;
  /** The broken rule's id, for the words at the violation. */
  rule?: string;
  /** Messages that arrive after the end of a trace that was cut. */
  arrivesLater?: ReadonlySet<number>;
  /** Default: the key lanes of a large cluster. */
  unfolded?: Unfolded;
  /** An event that the page highlights, for example while the reader points at its number in the sentence. */
  active?: number | null;
  /** An event that relations refer to, instead of the one under the pointer. The page then explains them itself. */
  held?: number;
  /** Whether to explain the signs below the diagram. */
  legend?: boolean;
  /** Called with the event under the pointer, or `null` when the pointer leaves. */
  onActive?: (index: number | null) => void;
  /** `false` if the page tells the story in its own way, such as a table. */
  list?: boolean;
  /** Whether to fit its pane: the diagram is drawn tightly, and a tall one scrolls to the mistake. */
  fits?: boolean;
  /** For a quick first frame: draws only this many pixels from the top, and nothing to point at. */
  sketched?: number;
}

/** Pixels that stay in view around an event, for its label and its messages. */
const margin = 96;
/** A lane's minimum width in pixels, if the reader has unfolded so many that the diagram must scroll sideways. */
const leastLane = 48;

export function SpaceTime({ list = true, fits = false, unfolded, ...props }: SpaceTimeProps) {
  const { trace, title, violatedAt, causes, atFault, rule, arrivesLater, active, held, onActive, sketched } = props;
  const id = useId();
  const [box, room] = useWidth<HTMLDivElement>(376);
  const columns = useMemo(() => (unfolded ? columnsFor(trace, unfolded).length : 0), [trace, unfolded]);
  const width = columns > wholeLanesMost ? Math.max(room, columns * leastLane) : room;
  const [own, setOwn] = useState<number | null>(null);
  const layout = useMemo(
    () =>
      layoutSpaceTime(trace, {
        size: 'mini',
        width,
        violatedAt,
        causes,
        rule,
        arrivesLater,
        tight: fits,
        labelledTo: sketched,
        unfolded,
      }),
    [trace, width, violatedAt, causes, rule, arrivesLater, fits, sketched, unfolded],
  );
  const drawn = within(layout, { from: 0, to: sketched ?? Infinity });
  const targets = sketched ? [] : layout.events;
  const direct = useMemo(() => causality(trace), [trace]);
  const here = own ?? active ?? null;
  const pointed = held ?? here;
  const relations = useMemo(() => (pointed === null ? undefined : relationsTo(direct, pointed)), [direct, pointed]);
  const point = (index: number | null) => {
    setOwn(index);
    onActive?.(index);
  };
  const stop = own ?? violatedAt ?? layout.events[0]?.index;
  const scroller = useRef<HTMLDivElement>(null);
  const shown = useMemo(
    () => ({ trace, violatedAt, causes: causes ?? [], atFault }),
    [trace, violatedAt, causes, atFault],
  );
  const maxHeight = usePaneWindow(scroller, layout, shown, fits);
  // An event that the page highlights may have scrolled out of view.
  const activeY = own === null ? layout.ys[active ?? -1] : undefined;
  useEffect(() => {
    const element = scroller.current;
    if (!element || activeY === undefined) return;
    const { scrollTop, clientHeight } = element;
    element.scrollTop = Math.min(activeY - margin, Math.max(scrollTop, activeY + margin - clientHeight));
  }, [activeY]);
  return (
    <div className="min-w-0">
      <div
        ref={scroller}
        className={[fits && 'st-window', width > room && 'st-wide'].filter(Boolean).join(' ') || undefined}
        style={{ maxHeight }}
      >
        {(fits || width > room) && <FurtherMarks scroller={scroller} layout={layout} />}
        <div ref={box} className="st-sheet" style={width > room ? { gridTemplateColumns: `${width}px` } : undefined}>
          <svg
            className="st st-mini"
            viewBox={`0 0 ${layout.width} ${layout.height}`}
            width={layout.width}
            height={layout.height}
            role="group"
            aria-labelledby={`${id}-title`}
            aria-describedby={`${id}-desc`}
            onKeyDown={(event) => step(event, layout.events)}
            onPointerLeave={() => point(null)}
          >
            <title id={`${id}-title`}>{title}</title>
            <desc id={`${id}-desc`}>
              {describeTrace(trace, violatedAt, unfolded)} Arrow keys move from event to event.
            </desc>
            <Drawing layout={drawn} id={id} relations={relations} heads={!fits} />
            {targets.map(({ index, x, y }) => (
              <circle
                key={index}
                className="target"
                data-event={index}
                data-other={index === here && here !== pointed ? '' : undefined}
                cx={x}
                cy={y}
                r="12"
                role="img"
                aria-label={spokenEvent(trace, index)}
                tabIndex={index === stop ? 0 : -1}
                onPointerEnter={() => point(index)}
                onFocus={() => point(index)}
                onBlur={() => point(null)}
              />
            ))}
          </svg>
          {fits && <PinnedHeads layout={layout} />}
        </div>
      </div>
      {props.legend && <PictureLegend layout={layout} width={room} id={id} />}
      {held === undefined && pointed !== null && relations && (
        <PointedAt trace={trace} pointed={pointed} relations={relations} />
      )}
      {list && (
        <details className="mt-1 text-13">
          <summary className="w-fit text-ink-2 hover:text-ink">Show as a list</summary>
          <EventList trace={trace} causes={causes} violatedAt={violatedAt} />
        </details>
      )}
    </div>
  );
}

/** Moves the focus along the trace. Focusing an event counts as pointing at it. */
function step(event: KeyboardEvent<SVGSVGElement>, marks: readonly { index: number }[]): void {
  const indices = marks.map(({ index }) => index);
  const target = event.target as Element;
  const here = indices.indexOf(Number(target.getAttribute('data-event')));
  const goal = {
    ArrowDown: here + 1,
    ArrowRight: here + 1,
    ArrowUp: here - 1,
    ArrowLeft: here - 1,
    Home: 0,
    End: indices.length - 1,
  }[event.key];
  if (goal === undefined || indices[goal] === undefined) return;
  event.preventDefault();
  event.currentTarget.querySelector<SVGElement>(`[data-event="${indices[goal]}"]`)?.focus();
}

/** The width of an element in pixels, as it changes; `first` until it has been measured. */
function useWidth<E extends Element>(first: number): [RefObject<E | null>, number] {
  const ref = useRef<E>(null);
  const [width, setWidth] = useState(first);
  useEffect(() => {
    const element = ref.current;
    if (!element) return;
    const observer = new ResizeObserver(([entry]) => {
      const measured = Math.round(entry?.contentRect.width ?? 0);
      if (measured > 0) setWidth(measured);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [ref, width];
}
