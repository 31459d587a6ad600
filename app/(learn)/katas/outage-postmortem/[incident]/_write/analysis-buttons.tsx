'use client';
/** Submit and Give up: in the top bar of a wide window, and in the footer of a small one. */
import type { Finding } from '#content/katas/outage-postmortem/findings.ts';
import { grouped } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';

interface ButtonsProps {
  /** Nothing blocks submitting. */
  ready: boolean;
  onSubmit(): void;
  onGiveUp(): void;
}

export function BarButtons(props: ButtonsProps) {
  return (
    <>
      <SubmitButton {...props} withKey />
      <Button look="ghost" onClick={props.onGiveUp}>
        Give up
      </Button>
    </>
  );
}

export function ActionBar({ findings, ...props }: ButtonsProps & { findings: readonly Finding[] }) {
  const words = findings.find((finding) => finding.check === 'words')?.words ?? 0;
  const answered = findings.find((finding) => finding.check === 'answers')?.answered ?? 0;
  return (
    <footer className="actionbar wide:hidden">
      <span className="text-13">
        <b>{grouped(words)}</b> words, {answered} of 6 answered
      </span>
      <SubmitButton {...props} />
      <Button look="ghost" className="flex-none" onClick={props.onGiveUp}>
        Give up
      </Button>
    </footer>
  );
}

/** Stays clickable before the analysis is ready, and then leads to the checklist. */
function SubmitButton({ ready, onSubmit, withKey }: ButtonsProps & { withKey?: boolean }) {
  return (
    <Button
      look="primary"
      aria-disabled={!ready}
      aria-keyshortcuts="Control+Enter"
      title={ready ? undefined : 'See “Before you submit” for what’s missing.'}
      onClick={onSubmit}
    >
      Submit {withKey && <kbd translate="no">Ctrl ↵</kbd>}
    </Button>
  );
}
