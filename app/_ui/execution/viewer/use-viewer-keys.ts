'use client';
/** The viewer's keyboard shortcuts. Stepping keys repeat while held. */
import { shortcutOf } from '#ui/keyboard/shortcut.ts';
import { type Keys, useKeyDown } from '#ui/keyboard/use-key-down.ts';

/** `steps` repeat while held, and `once` fire once per press. Key names are as in shortcut.ts. */
export function useViewerKeys(steps: Keys, once: Keys): void {
  useKeyDown('bubble', (event) => {
    const key = shortcutOf(event, Object.keys({ ...steps, ...once }));
    if (!key || event.defaultPrevented || isTaken(event, key)) return;
    const does = steps[key] ?? (event.repeat ? undefined : once[key]);
    if (!does) return;
    event.preventDefault();
    does();
  });
}

/** Whether a key belongs to the element that has the focus. */
function isTaken({ target }: KeyboardEvent, key: string): boolean {
  if (!(target instanceof HTMLElement)) return false;
  // A slider handles arrows, Home and End itself. Its PageDown goes back, the opposite of a presenter's.
  if (target.matches('input[type=range]')) return /^(Arrow|Home$|End$)/.test(key);
  return target.matches('textarea, select, [contenteditable], input:not([type=radio])');
}
