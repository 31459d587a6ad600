'use client';
/** A desk's keyboard shortcuts. They work inside Monaco too, because the listener catches keys in the capture phase. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { shortcutOf } from './shortcut.ts';

interface Shortcuts {
  submit(): void;
  run?(): void;
  /** Panes count from 0, left to right. */
  focusPane?(index: number): void;
}

/** Catches all five keys, even if the desk has no use for some, so that the browser never acts on them. */
export function useShortcuts({ submit, run, focusPane }: Shortcuts): void {
  useCaughtKeys({
    'Ctrl+Enter': submit,
    "Ctrl+'": () => run?.(),
    'Ctrl+1': () => focusPane?.(0),
    'Ctrl+2': () => focusPane?.(1),
    'Ctrl+3': () => focusPane?.(2),
  });
}

/**
 * Runs an action for each shortcut, named as in shortcut.ts, wherever the focus is. An open dialog keeps its keys, and
 * so does a form with `data-own-keys`.
 */
export function useCaughtKeys(actions: Readonly<Record<string, () => void>>): void {
  const current = useRef(actions);
  // Before paint, so that a key pressed as soon as the page enables it isn't lost.
  useLayoutEffect(() => {
    current.current = actions;
  });
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const name = shortcutOf(event, Object.keys(current.current));
      const does = name && current.current[name];
      if (!does || document.querySelector('dialog[open], [data-own-keys]:focus-within')) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) does();
    };
    window.addEventListener('keydown', onKeyDown, true);
    return () => window.removeEventListener('keydown', onKeyDown, true);
  }, []);
}
