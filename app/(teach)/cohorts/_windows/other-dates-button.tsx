'use client';
import { useState, type ComponentProps } from 'react';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { Button } from '#ui/controls/button.tsx';
import { WindowDialog } from './window-dialog.tsx';

/** With an `account`, the dialog is for that learner alone. */
type OtherDatesButtonProps = AssignmentKey & { account?: string } & ComponentProps<typeof Button>;

export function OtherDatesButton({ cohort, assignment, account, ...button }: OtherDatesButtonProps) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button {...button} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        Other dates
      </Button>
      {open && (
        <WindowDialog cohort={cohort} assignment={assignment} account={account} onClose={() => setOpen(false)} />
      )}
    </>
  );
}
