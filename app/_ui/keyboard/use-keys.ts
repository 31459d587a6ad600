'use client';
/** A page's single-key shortcuts, named as in shortcut.ts. They are off during typing and behind a dialog. */
import { isTyping, shortcutOf } from './shortcut.ts';
import { type Keys, useKeyDown } from './use-key-down.ts';

export function useKeys(keys: Keys): void {
  useKeyDown('bubble', (event) => {
    // The second key of a "go to" chord has been handled already.
    if (event.defaultPrevented || event.repeat || isTyping(event.target)) return;
    const key = shortcutOf(event, Object.keys(keys));
    const does = key && keys[key];
    if (!does) return;
    event.preventDefault();
    does();
  });
}
