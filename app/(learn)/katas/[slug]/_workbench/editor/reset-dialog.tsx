'use client';
/** Asks before the starter replaces a draft. Ctrl+Z or the editor's menu reverses it. */
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';

interface ResetDialogProps {
  file: string;
  onReset(): void;
  onClose(): void;
}

export function ResetDialog({ file, onReset, onClose }: ResetDialogProps) {
  return (
    <Dialog title={`Start over with a fresh ${file}?`} onClose={onClose} className="w-[30rem]">
      <p className="mt-2 text-ink-2">
        This replaces your code in this language. You can undo it, and your submissions aren’t affected.
      </p>
      <p className="mt-4 flex gap-2">
        <Button look="primary" onClick={onClose}>
          Keep my code
        </Button>
        <Button onClick={onReset}>Start over</Button>
      </p>
    </Dialog>
  );
}
