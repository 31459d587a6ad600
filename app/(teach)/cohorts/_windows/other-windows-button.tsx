'use client';
import { useState } from 'react';
import type { ExamKey } from '#contract/teaching/exam-window.ts';
import { Button } from '#ui/controls/button.tsx';
import { WindowDialog } from './window-dialog.tsx';

export function OtherWindowsButton(exam: ExamKey) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setOpen(true)}>
        Other windows
      </Button>
      {open && <WindowDialog {...exam} onClose={() => setOpen(false)} />}
    </>
  );
}
