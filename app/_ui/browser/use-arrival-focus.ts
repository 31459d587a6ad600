'use client';
import { useEffect, useRef, type RefObject } from 'react';

/**
 * Calls `focus` once `ready`, if the page has switched to another attempt or to none. The switch removes the pressed
 * button, and the focus with it. The same happens after a start that was posted before the scripts loaded
 * (app/_server/work/attempt/requests.ts) and after "Continue practice", which both add `#begun`, but not on any other
 * page load. `arrivals` must outlive the remount.
 */
export function useArrivalFocus(arrivals: RefObject<number>, ready: boolean, focus: () => void): void {
  const isLater = useRef(false);
  const latest = useRef(focus);
  useEffect(() => {
    latest.current = focus;
  });
  useEffect(() => {
    isLater.current = arrivals.current > 0 || location.hash === '#begun';
    arrivals.current += 1;
  }, [arrivals]);
  useEffect(() => {
    if (!ready || !isLater.current) return;
    isLater.current = false;
    // A reload must not count as a start.
    if (location.hash === '#begun') history.replaceState(history.state, '', location.pathname + location.search);
    if (document.activeElement === document.body) latest.current();
  }, [ready]);
}

/**
 * Focuses the main element if work ends and removes the focused control before anything replaces it. Tab continues from
 * there.
 */
export function useEndFocus(isWorking: boolean): void {
  const was = useRef(isWorking);
  useEffect(() => {
    if (was.current && !isWorking && document.activeElement === document.body) focusMain();
    was.current = isWorking;
  }, [isWorking]);
}

/** Focuses the page's main element, so that Tab continues from there. */
export const focusMain = (): void => document.getElementById('main')?.focus({ preventScroll: true });
