'use client';
/** The viewer's keyboard shortcuts. Stepping keys repeat while held. */
import { useLayoutEffect, useRef } from 'react';
import { shortcutOf } from '#ui/keyboard/shortcut.ts';

export type Keys = Readonly<Record<string, (() => void) | undefined>>;

/** `steps` repeat while held, and `once` fire once per press. Key names are as in shortcut.ts. */
export function useViewerKeys(steps: Keys, once: Keys): void {
  const latest = useRef({ steps, once });
  useLayoutEffect(() => {
    latest.current = { steps, once };
  });
  // Listens before the first paint, so that a visible page never drops a key.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const { steps, once } = latest.current;
      const key = shortcutOf(event, Object.keys({ ...steps, ...once }));
      if (!key || event.defaultPrevented || isTaken(event, key) || document.querySelector('dialog[open]')) return;
      const does = steps[key] ?? (event.repeat ? undefined : once[key]);
      if (!does) return;
      event.preventDefault();
      does();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
}

/** Whether a key belongs to the element that has the focus. */
function isTaken({ target }: KeyboardEvent, key: string): boolean {
  if (!(target instanceof HTMLElement)) return false;
  // A slider handles arrows, Home and End itself. Its PageDown goes back, the opposite of a presenter's.
  if (target.matches('input[type=range]')) return /^(Arrow|Home$|End$)/.test(key);
  return target.matches('textarea, select, [contenteditable], input:not([type=radio])');
}
