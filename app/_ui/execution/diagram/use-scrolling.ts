'use client';
/** Ties the large diagram to its scroll position. */
import { type RefObject, startTransition, useEffect, useRef, useState } from 'react';
import type { SpaceTimeLayout } from './layout/layout.ts';
import { windowAt } from './layout/window.ts';

export type Scroller = RefObject<HTMLDivElement | null>;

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

/** Keeps the cursor off the edges, and scrolls no more than it must. */
export function useInView(scroller: Scroller, layout: SpaceTimeLayout, y: number | undefined, turned: boolean): void {
  useEffect(() => {
    const element = scroller.current;
    if (!element || y === undefined) return;
    const [seen, room] = turned ? [element.scrollLeft, element.clientWidth] : [element.scrollTop, element.clientHeight];
    const margin = Math.min(room * 0.25, 140);
    const goal = y - margin < seen ? y - margin : y + margin > seen + room ? y + margin - room : seen;
    if (goal !== seen) element.scrollTo(turned ? { left: goal } : { top: goal });
  }, [scroller, layout, y, turned]);
}
