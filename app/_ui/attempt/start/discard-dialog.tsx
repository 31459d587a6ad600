'use client';
/** Asks before deleting text that only this browser has. Deleting can't be undone. */
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';

interface DiscardDialogProps {
  /** The attempt's name. */
  name: string;
  extent: string;
  onDiscard(): void;
  onClose(): void;
}

export function DiscardDialog({ name, extent, onDiscard, onClose }: DiscardDialogProps) {
  return (
    <Dialog title="Discard this text?" onClose={onClose} className="w-[30rem]">
      <p className="mt-2 text-ink-2">
        {name}: {extent}. This browser has the only copy. Discarding it can’t be undone.
      </p>
      <p className="mt-4 flex gap-2">
        <Button onClick={onDiscard}>Discard</Button>
        <Button look="primary" data-first-focus onClick={onClose}>
          Keep text
        </Button>
      </p>
    </Dialog>
  );
}
