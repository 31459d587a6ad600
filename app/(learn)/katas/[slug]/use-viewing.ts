'use client';
/**
 * Which execution the viewer shows over the workbench. The workbench stays mounted, so it keeps its draft, caret and
 * undo history, and still saves at the deadline.
 */
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Verdict } from '../../../../contract/verdict.ts';

export interface Viewed {
  /** The submission's id. */
  submission: string;
  verdict: Verdict;
  /** The execution's name in the verdict. */
  name: string;
  /** The step whose comments the learner came for. */
  step?: number;
}

export function useViewing() {
  const [viewed, setViewed] = useState<Viewed | null>(null);
  const opener = useRef<Element | null>(null);
  useEffect(() => {
    if (viewed === null) return;
    const onBack = () => {
      flushSync(() => setViewed(null));
      if (opener.current instanceof HTMLElement) opener.current.focus();
    };
    window.addEventListener('popstate', onBack);
    return () => window.removeEventListener('popstate', onBack);
  }, [viewed]);
  return {
    viewed,
    open: (next: Viewed) => {
      if (viewed !== null) return;
      opener.current = document.activeElement;
      // The browser's Back then closes the viewer. The address stays, or a refresh would load another page.
      window.history.pushState(null, '', window.location.href);
      setViewed(next);
    },
    /** Renders before it returns, so that the caller can move the focus. */
    close: () => {
      if (viewed === null) return;
      flushSync(() => setViewed(null));
      window.history.back();
    },
  };
}
