'use client';
/** The desk's one button: in the top bar of a wide window, and in the footer of a small one. */
import type { ReactNode } from 'react';
import type { Finding } from '#content/katas/outage-postmortem/findings.ts';
import { grouped } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';

interface SubmitOrEndProps {
  /** Nothing blocks submitting. */
  ready: boolean;
  timed: boolean;
  onSubmit(): void;
  onEnd(): void;
}

/** Until the analysis is ready, it leads to the checklist in practice, and out of the attempt under a clock. */
export function SubmitOrEnd({ ready, timed, onSubmit, onEnd }: SubmitOrEndProps) {
  if (timed && !ready) return <Button onClick={onEnd}>End</Button>;
  return (
    <Button
      look="primary"
      aria-disabled={!ready}
      aria-keyshortcuts="Control+Enter"
      title={ready ? undefined : 'See “Before you submit” for what’s missing.'}
      onClick={onSubmit}
    >
      Submit{' '}
      <kbd className="max-wide:hidden" translate="no">
        Ctrl ↵
      </kbd>
    </Button>
  );
}

export function ActionBar({ findings, children }: { findings: readonly Finding[]; children: ReactNode }) {
  const words = findings.find((finding) => finding.check === 'words')?.words ?? 0;
  const answered = findings.find((finding) => finding.check === 'answers')?.answered ?? 0;
  return (
    <footer className="actionbar wide:hidden">
      <span className="text-13">
        <b>{grouped(words)}</b> words, {answered} of 6 answered
      </span>
      {children}
    </footer>
  );
}
