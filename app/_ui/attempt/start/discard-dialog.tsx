'use client';
/** Asks before deleting text that only this browser has. Deleting can't be undone. */
import { useId } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';

interface DiscardDialogProps {
  /** The attempt's name. */
  name: string;
  extent: string;
  onDiscard(): void;
  onClose(): void;
}

export function DiscardDialog({ name, extent, onDiscard, onClose }: DiscardDialogProps) {
  const id = useId();
  return (
    <Modal label={{ id }} onClose={onClose} className="w-[30rem]">
      <div className="p-5">
        <h2 id={id}>Discard this text?</h2>
        <p className="mt-2 text-ink-2">
          {name}: {extent}. This browser has the only copy. Discarding it can’t be undone.
        </p>
        <p className="mt-4 flex gap-2">
          <Button onClick={onDiscard}>Discard</Button>
          <Button look="primary" data-first-focus onClick={onClose}>
            Keep text
          </Button>
        </p>
      </div>
    </Modal>
  );
}
