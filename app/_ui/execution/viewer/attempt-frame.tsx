'use client';
/** What the viewer's bar shows during an attempt: the way back to the code, which Esc takes too. */
import { ChevronLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { useKeyDown } from '#ui/keyboard/use-key-down.ts';
import { icon } from '#ui/signs/icon.ts';

export interface AttemptFrame {
  /** The time left. */
  timer: ReactNode;
  onBack(): void;
}

/** Escape closes these first. */
const inFront = '.disclosure > [aria-expanded=true], .viewer[data-full], [data-own-keys]:focus-within';

export function BackToCode({ onBack }: Pick<AttemptFrame, 'onBack'>) {
  // A menu has already closed when the key bubbles this far.
  useKeyDown('capture', (event) => {
    if (isShortcut(event, 'Escape') && !event.repeat && !document.querySelector(inFront)) onBack();
  });
  return (
    <Button className="flex-none max-wide:border-transparent max-wide:px-0" aria-keyshortcuts="Escape" onClick={onBack}>
      <ChevronLeft {...icon} />
      <span className="max-wide:sr-only">Back to my code</span>
      <span className="wide:hidden" aria-hidden="true">
        Code
      </span>
      <kbd translate="no" aria-hidden="true">
        Esc
      </kbd>
    </Button>
  );
}
