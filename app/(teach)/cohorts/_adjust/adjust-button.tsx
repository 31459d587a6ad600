'use client';
/** Opens the dialog that sets points or a due time. Closing it keeps what was typed. */
import { useId, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { AdjustDialog } from './adjust-dialog.tsx';
import { blank } from './typed.ts';

interface AdjustButtonProps {
  cohort: string;
  /** Without one, the instructor picks learners in the dialog. */
  learner?: { id: string; name: string };
  /** The slug that is chosen at first. */
  kata?: string;
  /** Whether the key A opens it. */
  hotkey?: boolean;
}

export function AdjustButton({ cohort, learner, kata = '', hotkey = false }: AdjustButtonProps) {
  const id = useId();
  const [open, setOpen] = useState(false);
  const [typed, setTyped] = useState({ ...blank, kata });
  useKeys({ a: hotkey ? () => setOpen(true) : undefined });
  const close = () => setOpen(false);
  return (
    <>
      <Button aria-haspopup="dialog" aria-keyshortcuts={hotkey ? 'A' : undefined} onClick={() => setOpen(true)}>
        Adjust
        {hotkey && (
          <kbd className="max-wide:hidden" translate="no" aria-hidden>
            A
          </kbd>
        )}
      </Button>
      {open && (
        // It hangs from the top, so that no field moves when it grows.
        <Modal label={{ id }} onClose={close} className="mt-[4dvh] max-h-none w-[38rem]">
          {/* A press on the dialog's own scrollbar would count as a click outside. */}
          <div className="max-h-[92dvh] overflow-y-auto p-5">
            <h2 id={id} className="wrap-anywhere">
              {kata ? 'Adjust points' : 'Adjust points or a due time'}
              {learner && (
                <>
                  {' '}
                  for <bdi>{visibleText(learner.name)}</bdi>
                </>
              )}
            </h2>
            <AdjustDialog
              cohort={cohort}
              account={learner?.id}
              firstField={kata ? 'points' : 'kata'}
              typed={typed}
              onType={(more) => setTyped((before) => ({ ...before, ...more }))}
              onClose={close}
            />
          </div>
        </Modal>
      )}
    </>
  );
}
