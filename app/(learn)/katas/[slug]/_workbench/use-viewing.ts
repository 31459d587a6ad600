'use client';
/**
 * Which execution the viewer shows over the workbench. The workbench stays mounted, so it keeps its draft, caret and
 * undo history, and still saves at the deadline.
 */
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { RunState } from '#contract/job/progress.ts';
import type { ReplayFinding } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { OwnCode } from '#ui/execution/viewer/take-over.tsx';
import type { Followed } from '#ui/job/job.ts';

/** A workbench shows only the learner's own jobs (select-shown.ts), so `code` is theirs to take over. */
export type Viewed = { code: OwnCode } & (OfVerdict | OfReplay);

interface OfReplay {
  kind: 'replay';
  kata: string;
  found: ReplayFinding;
}

interface OfVerdict {
  kind: 'verdict';
  /** The submission's id. */
  submission: string;
  verdict: Verdict;
  /** The execution's name in the verdict. */
  name: string;
  /** The step whose comments the learner came for. */
  step?: number;
}

export function useViewing(onOpen: () => void) {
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
  const open = (next: Viewed) => {
    if (viewed !== null) return;
    onOpen();
    opener.current = document.activeElement;
    // The browser's Back then closes the viewer. The address stays, or a refresh would load another page.
    window.history.pushState(null, '', window.location.href);
    setViewed(next);
  };
  return {
    viewed,
    open,
    openReplay: (run: Followed<RunState> | null) => {
      if (run?.state.kind !== 'done' || run.state.report.kind !== 'replayed') return;
      const { kata, found } = run.state.report;
      open({ kind: 'replay', kata, found, code: run.subject });
    },
    /** Renders before it returns, so that the caller can move the focus. */
    close: () => {
      if (viewed === null) return;
      flushSync(() => setViewed(null));
      window.history.back();
    },
  };
}
