'use client';
/** A page's single-key shortcuts, named as in shortcut.ts. They are off during typing and behind a dialog. */
import { useLayoutEffect, useRef } from 'react';
import { isTyping, shortcutOf } from './shortcut.ts';

export function useKeys(keys: Readonly<Record<string, (() => void) | undefined>>): void {
  const latest = useRef(keys);
  useLayoutEffect(() => {
    latest.current = keys;
  });
  // Listens before the first paint, so that a visible page never misses a key.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      // Already handled, as the second key of a "go to" chord.
      if (event.defaultPrevented || event.repeat) return;
      if (isTyping(event.target) || document.querySelector('dialog[open]')) return;
      const key = shortcutOf(event, Object.keys(latest.current));
      const does = key && latest.current[key];
      if (!does) return;
      event.preventDefault();
      does();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
}
