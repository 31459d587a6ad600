'use client';
/** Asks before an attempt ends, and says what that will submit. */
import type { ReactNode } from 'react';
import { Button } from '../controls/button.tsx';
import { Dialog } from '../controls/dialog.tsx';
import { RefusalNote } from '../controls/refusal-text.tsx';

export type EndAs = 'handed-in' | 'abandoned';

/** The confirming button's label, and its label while the request is under way. */
export const endings = {
  submit: { act: 'Submit and end', underWay: 'Submitting' },
  anyway: { act: 'End anyway', underWay: 'Ending' },
  finish: { act: 'Finish', underWay: 'Finishing' },
  finishExam: { act: 'Finish the exam', underWay: 'Finishing' },
} as const;

interface EndDialogProps {
  question: string;
  /** The consequences. */
  children: ReactNode;
  labels: { act: string; underWay: string };
  /** Confirming is the expected answer, so its button is the filled one. */
  expected: boolean;
  busy: boolean;
  refusal: string | null;
  /** Follows a refusal, with a way to end in spite of it. */
  wayOut?: ReactNode;
  /** Replaces Cancel. */
  back?: { label: string; onClick(): void };
  onConfirm(): void;
  onClose(): void;
}

export function EndDialog(props: EndDialogProps) {
  const { question, children, labels, expected, busy, refusal, wayOut, back, onConfirm, onClose } = props;
  return (
    <Dialog title={question} onClose={onClose} className="w-[32rem]">
      <div className="mt-2 grid gap-2">{children}</div>
      <RefusalNote message={refusal} className="mt-3" />
      <p className="mt-4 flex flex-wrap gap-2">
        <Button look={expected ? 'primary' : 'plain'} aria-disabled={busy} onClick={busy ? undefined : onConfirm}>
          {busy ? labels.underWay : labels.act}
        </Button>
        <Button look={expected ? 'plain' : 'primary'} data-first-focus onClick={back?.onClick ?? onClose}>
          {back?.label ?? 'Cancel'}
        </Button>
      </p>
      {wayOut}
    </Dialog>
  );
}
