'use client';
/** Single keys of a page, by what `KeyboardEvent.key` calls them, letters in lower case. Not while something is typed, nor behind a dialog. */
import { useLayoutEffect, useRef } from 'react';
import { isTyping } from '../prose/use-mark-keys.ts';

export function useKeys(keys: Readonly<Record<string, (() => void) | undefined>>): void {
  const latest = useRef(keys);
  useLayoutEffect(() => {
    latest.current = keys;
  });
  // Listens before the first paint, so that a page that shows never drops a key.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      // Taken already: the second key of "go to".
      if (event.defaultPrevented || event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
      if (isTyping(event.target) || document.querySelector('dialog[open]')) return;
      const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      const does = Object.hasOwn(latest.current, key) ? latest.current[key] : undefined;
      if (!does) return;
      event.preventDefault();
      does();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
}
