'use client';
/** Ties the large diagram to its scroll position. */
import { type RefObject, startTransition, useEffect, useRef, useState } from 'react';
import type { Stop } from './layout/cursor.ts';
import type { SpaceTimeLayout } from './layout/layout.ts';
import { offsetShowing, windowAt } from './layout/window.ts';

export type Scroller = RefObject<HTMLDivElement | null>;

/** Pixels reserved for the legend: two lines, as on a phone. */
export const legendRoom = 52;

/** The part of the diagram to draw. It changes only every few hundred pixels of scrolling. */
export function useNear(scroller: Scroller, along: number, turned: boolean) {
  const [near, setNear] = useState(() => windowAt(0, along));
  const drawn = useRef(near);
  useEffect(() => {
    const element = scroller.current;
    if (!element) return;
    const look = () => {
      const offset = turned ? element.scrollLeft : element.scrollTop;
      const next = windowAt(offset, along);
      const { from, to } = drawn.current;
      if (next.from === from && next.to === to) return;
      // Draws the visible part at once, and the part around it when there is time.
      const isInSight = offset < from || offset + along > to;
      drawn.current = next;
      if (isInSight) setNear(next);
      else startTransition(() => setNear(next));
    };
    look();
    element.addEventListener('scroll', look, { passive: true });
    return () => element.removeEventListener('scroll', look);
  }, [scroller, along, turned]);
  return near;
}

/** Pixels on either side of the cursor's lane, if the lanes do not all fit. */
const laneRoom = 80;

/**
 * Until the first step, it shows the events of `opening`. From then on it keeps the cursor off the edges, and scrolls
 * no more than it must.
 */
export function useInView(
  scroller: Scroller,
  layout: SpaceTimeLayout,
  stop: Stop | null,
  opening: readonly number[] | null,
): void {
  useEffect(() => {
    const element = scroller.current;
    if (!element || !stop) return;
    const turned = layout.direction === 'right';
    const sideways = { seen: element.scrollLeft, room: element.clientWidth };
    const downward = { seen: element.scrollTop, room: element.clientHeight };
    const time = turned ? sideways : downward;
    const lanes = turned ? downward : sideways;
    // The veil covers all that follows the cursor, so a third of the room is kept for its past.
    const along = opening
      ? Math.min(offsetShowing(layout.ys, opening, time.room - legendRoom), stop.y - time.room / 3)
      : nearestShowing(stop.y, time, Math.min(time.room * 0.25, 140));
    const across = stop.at ? nearestShowing(stop.at.x, lanes, laneRoom) : lanes.seen;
    if (along === time.seen && across === lanes.seen) return;
    element.scrollTo(turned ? { left: along, top: across } : { top: along, left: across });
  }, [scroller, layout, stop, opening]);
}

const nearestShowing = (at: number, { seen, room }: { seen: number; room: number }, margin: number): number =>
  Math.min(at - margin, Math.max(seen, at + margin - room));
