'use client';
/**
 * Which execution the viewer shows over the workbench. The workbench stays mounted, so it keeps its draft, caret and
 * undo history, and still saves at the deadline.
 */
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { RunState } from '#contract/job/progress.ts';
import type { Execution } from '#contract/verdict/execution.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { OwnCode } from '#ui/execution/variables/own-code.ts';
import type { Job } from '#ui/job/job.ts';
import { executionIn } from '#ui/verdict/run-execution.ts';
import { reportOf } from './jobs/replay-turn.ts';

/** A workbench shows only the learner's own jobs (select-shown.ts), so `code` is theirs to take over. */
export type Viewed = { code: OwnCode } & (OfVerdict | OfRun);

interface OfRun {
  kind: 'run';
  kata: string;
  execution: Execution;
  /** The rule that a replay broke. */
  rule: { title: string } | null;
}

interface OfVerdict {
  kind: 'verdict';
  /** The submission's id. */
  submission: string;
  verdict: Verdict;
  /** The execution's name in the verdict. */
  name: string;
  /** See `showsUnwritten`. */
  isUnwritten: boolean;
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
    /** Undefined if the run or replay has nothing to step through. */
    openerOf: (job: Job<RunState> | null) => {
      const report = job && reportOf(job);
      const execution = report && executionIn(report);
      const code = job?.followed?.subject;
      if (!execution || !code) return undefined;
      const rule = report.kind === 'replayed' && report.found.kind === 'broken' ? report.found : null;
      return () => open({ kind: 'run', kata: report.kata, execution, rule, code });
    },
    /** Renders before it returns, so that the caller can move the focus. */
    close: () => {
      if (viewed === null) return;
      flushSync(() => setViewed(null));
      window.history.back();
    },
  };
}
