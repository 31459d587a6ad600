'use client';
/** What the viewer's bar shows during an attempt: the way back to the code, which Esc takes too. */
import { ChevronLeft } from 'lucide-react';
import { useEffectEvent, useLayoutEffect, type ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { icon } from '#ui/signs/icon.ts';
import { isShortcut } from '#ui/keyboard/shortcut.ts';

export interface AttemptFrame {
  /** The time left. */
  timer: ReactNode;
  onBack(): void;
}

/** Escape closes these first. */
const inFront = 'dialog[open], .disclosure > [aria-expanded=true], .viewer[data-full], [data-own-keys]:focus-within';

export function BackToCode({ onBack }: Pick<AttemptFrame, 'onBack'>) {
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (isShortcut(event, 'Escape') && !event.repeat && !document.querySelector(inFront)) onBack();
  });
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent) => onKeyDown(event);
    // In the capture phase, because a menu has already closed when the key bubbles this far.
    window.addEventListener('keydown', listener, true);
    return () => window.removeEventListener('keydown', listener, true);
  }, []);
  return (
    <Button
      className="flex-none max-wide:border-transparent max-wide:px-0"
      aria-label="Back to my code"
      aria-keyshortcuts="Escape"
      onClick={onBack}
    >
      <ChevronLeft {...icon} />
      <span className="max-wide:hidden">Back to my code</span>
      <span className="wide:hidden">Code</span>
      <kbd translate="no">Esc</kbd>
    </Button>
  );
}
