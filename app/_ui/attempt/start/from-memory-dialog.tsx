'use client';
/** Explains, before the clock starts, what an attempt from memory hides and turns off. */
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { memoryTask } from '../mode-words.ts';

interface FromMemoryDialogProps {
  kata: Kata;
  limitMinutes: number;
  warning: ReactNode;
  onStart(): void;
  onClose(): void;
}

export function FromMemoryDialog({ kata, limitMinutes, warning, onStart, onClose }: FromMemoryDialogProps) {
  return (
    <Dialog title={`From memory, ${limitMinutes} minutes`} onClose={onClose} className="w-[30rem]">
      <p className="mt-2 text-ink-2">
        <WithCode>{memoryTask(kata)}</WithCode> You get the types, with autocomplete. The task, hints and your earlier
        work are hidden, and you can paste only your own text from this attempt.
      </p>
      <p className="mt-2 empty:hidden">{warning}</p>
      <p className="mt-4 flex gap-2">
        <Button look="primary" onClick={onStart}>
          Start, {limitMinutes}:00
        </Button>
        <Button data-first-focus onClick={onClose}>
          Not now
        </Button>
      </p>
    </Dialog>
  );
}
