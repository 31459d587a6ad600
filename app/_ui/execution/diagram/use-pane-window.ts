'use client';
/** Fits a verdict's diagram to the room in its pane, and scrolls it to the events that the text points at. */
import { type RefObject, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { eventsToOpenOn } from '../story/deciding-event.ts';
import type { Shown } from '../story/execution.ts';
import type { SpaceTimeLayout } from './layout/layout.ts';
import { type PaneRoom, windowShowing } from './layout/window.ts';

/** Returns the scroller's greatest height in pixels; undefined until the pane is measured, and without `fits`. */
export function usePaneWindow(
  scroller: RefObject<HTMLElement | null>,
  layout: SpaceTimeLayout,
  shown: Shown,
  fits: boolean,
): number | undefined {
  const [room, setRoom] = useState<PaneRoom | null>(null);
  useEffect(() => {
    const element = scroller.current;
    if (!element || !fits) return;
    const pane = element.closest('.pane-body');
    const measure = () => {
      const now = roomOf(element, pane);
      setRoom((was) => (was?.pane === now?.pane && was?.left === now?.left ? was : now));
    };
    const observer = new ResizeObserver(measure);
    // Text that arrives above the diagram resizes one of its ancestors.
    for (let one: Element | null = element; one && one !== pane?.parentElement; one = one.parentElement)
      observer.observe(one);
    window.addEventListener('resize', measure);
    return () => {
      observer.disconnect();
      window.removeEventListener('resize', measure);
    };
  }, [scroller, fits]);
  const fitted = useMemo(
    () => room && windowShowing(layout.ys, eventsToOpenOn(shown), room, layout.measures.heads),
    [layout, shown, room],
  );
  const { height, offset } = fitted ?? {};
  useLayoutEffect(() => {
    if (offset !== undefined) scroller.current?.scrollTo({ top: offset });
  }, [scroller, height, offset, shown]);
  // If the lanes do not all fit, it shows the violation's.
  const brokenX = layout.events.find(({ broken }) => broken)?.x;
  useLayoutEffect(() => {
    const element = scroller.current;
    if (element?.matches('.st-wide') && brokenX !== undefined) element.scrollLeft = brokenX - element.clientWidth / 2;
  }, [scroller, brokenX]);
  return height;
}

/** Null while the diagram is hidden, because it then forgets how far it was scrolled. */
function roomOf(element: HTMLElement, pane: Element | null): PaneRoom | null {
  if (element.clientHeight === 0) return null;
  // A phone's address bar changes `innerHeight` while the reader scrolls, but not this.
  const screen = document.documentElement.clientHeight;
  const { top } = element.getBoundingClientRect();
  if (!pane) return { pane: screen, left: Math.round(screen - top - window.scrollY) };
  const height = Math.min(pane.clientHeight, screen);
  return { pane: height, left: Math.round(height - (top - pane.getBoundingClientRect().top + pane.scrollTop)) };
}
