'use client';
/** Scrolls the board's frame when it appears, and for the keyboard. A refresh leaves it where it is. */
import { useLayoutEffect, useRef, useState, type FocusEvent, type KeyboardEvent, type MouseEvent } from 'react';

/** By cohort: where the frame was when its reader followed one of its links. Back restores only the page's position. */
const leftAt = new Map<string, ScrollToOptions>();

/** `frame` has the props of the element that scrolls. `isReturn`: it opens where its reader left it. */
export function useBoardScroll(cohort: string) {
  const ref = useRef<HTMLDivElement>(null);
  const [place] = useState(() => leftAt.get(cohort));
  useLayoutEffect(() => {
    const frame = ref.current!;
    leftAt.delete(cohort);
    // A browser that knows `scroll-initial-target` has scrolled to the frame's mark before its first paint.
    if (place) frame.scrollTo(place);
    else if (frame.scrollLeft === 0) frame.scrollLeft = Number.parseFloat(getComputedStyle(frame, '::before').left);
  }, [cohort, place]);

  const remember = ({ target, currentTarget: { scrollLeft, scrollTop } }: MouseEvent | KeyboardEvent) => {
    if (!(target as Element).closest('button')) leftAt.set(cohort, { left: scrollLeft, top: scrollTop });
  };
  const frame = {
    ref,
    onClick: remember,
    onKeyDown: (event: KeyboardEvent) => event.key === 'Enter' && remember(event),
    // Browsers take a cell under a sticky column for visible. A click must not scroll, or it would end on another cell.
    onFocus: ({ target }: FocusEvent) =>
      target.matches(':focus-visible') &&
      target.closest('th, td')?.scrollIntoView({ block: 'nearest', inline: 'nearest' }),
  };
  return { frame, isReturn: place !== undefined };
}
