'use client';
/** Opens the dialog that sets points. Closing it keeps what was typed. */
import { useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { AdjustDialog } from './adjust-dialog.tsx';
import { blank } from './typed.ts';

interface AdjustButtonProps {
  cohort: string;
  /** Without one, the instructor picks learners in the dialog. */
  learner?: { id: string; name: string };
  /** The ids of the assignment that is chosen at first, and of the learners who start ticked. */
  assignment?: string;
  learners?: readonly string[];
  /** Whether the key A opens it. */
  hotkey?: boolean;
}

export function AdjustButton({ cohort, learner, assignment = '', learners, hotkey = false }: AdjustButtonProps) {
  const [open, setOpen] = useState(false);
  const [typed, setTyped] = useState({ ...blank, assignment });
  const show = () => {
    if (learners) setTyped({ ...typed, assignment, ticked: new Set(learners) });
    setOpen(true);
  };
  useKeys({ a: hotkey ? show : undefined });
  const close = () => setOpen(false);
  const title = learner && (
    <>
      Adjust points for <bdi>{visibleText(learner.name)}</bdi>
    </>
  );
  return (
    <>
      <Button aria-haspopup="dialog" aria-keyshortcuts={hotkey ? 'A' : undefined} onClick={show}>
        Adjust
        {hotkey && (
          <kbd className="max-wide:hidden" translate="no" aria-hidden>
            A
          </kbd>
        )}
      </Button>
      {open && (
        <Dialog hanging title={title ?? 'Adjust points'} onClose={close} className="w-[38rem] text-14">
          <AdjustDialog
            cohort={cohort}
            account={learner?.id}
            firstField={assignment ? 'points' : 'assignment'}
            typed={typed}
            onType={(more) => setTyped((before) => ({ ...before, ...more }))}
            onClose={close}
          />
        </Dialog>
      )}
    </>
  );
}
