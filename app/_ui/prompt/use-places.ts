'use client';
/** Follows links to a rule's sentence or to a hint on a kata's page, whether clicked there or given as its address. */
import { useEffect, useRef, type RefObject } from 'react';
import { anchorOf, placeOf, type PromptPlace } from './place.ts';

/** `prepare` must render the place's tab and pane before it returns. A click adds no entry to the history. */
export function usePlaces(
  hints: RefObject<{ open(hint: number): void } | null>,
  prepare?: (place: PromptPlace) => void,
): void {
  const latest = useRef(prepare);
  useEffect(() => {
    latest.current = prepare;
  });
  useEffect(() => {
    const go = (place: PromptPlace) => {
      latest.current?.(place);
      if (place.kind === 'hint') hints.current?.open(place.hint);
      const anchor = document.getElementById(anchorOf(place));
      const block = place.kind === 'rule' ? anchor?.parentElement : anchor;
      if (block) reveal(block);
    };
    const onClick = (event: MouseEvent) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
      const link = event.target instanceof Element ? event.target.closest('a') : null;
      const place = link?.pathname === location.pathname ? placeOf(link.hash) : null;
      if (!place) return;
      event.preventDefault();
      go(place);
    };
    const onAddress = () => {
      const place = placeOf(location.hash);
      if (!place) return;
      // Otherwise the next attempt on this page would open the hint again, and record it.
      history.replaceState(null, '', location.pathname + location.search);
      go(place);
    };
    // React cannot render synchronously inside an effect.
    const frame = requestAnimationFrame(onAddress);
    document.addEventListener('click', onClick);
    window.addEventListener('hashchange', onAddress);
    return () => {
      cancelAnimationFrame(frame);
      document.removeEventListener('click', onClick);
      window.removeEventListener('hashchange', onAddress);
    };
  }, [hints]);
}

function reveal(block: HTMLElement): void {
  for (const fold of document.querySelectorAll('details')) if (fold.contains(block)) fold.open = true;
  document.querySelector('[data-linked]')?.removeAttribute('data-linked');
  block.setAttribute('data-linked', '');
  block.tabIndex = -1;
  block.focus({ preventScroll: true });
  block.scrollIntoView({ block: 'start' });
}
