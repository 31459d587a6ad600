'use client';
/** The workbench's keys. They work inside Monaco, too: what is caught on the way down never reaches it. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { shortcutOf } from '../shell/shortcut.ts';

interface Shortcuts {
  submit(): void;
  run?(): void;
  /** 0, 1, 2: prompt, editor, verdict. */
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

/** Runs an action for each shortcut, named as in shortcut.ts, wherever the focus is. An open dialog keeps its keys. */
export function useCaughtKeys(actions: Readonly<Record<string, () => void>>): void {
  const current = useRef(actions);
  // At once: what is pressed as soon as the page shows that it can be is not lost.
  useLayoutEffect(() => {
    current.current = actions;
  });
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const name = shortcutOf(event, Object.keys(current.current));
      const does = name && current.current[name];
      if (!does || document.querySelector('dialog[open]')) return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) does();
    };
    window.addEventListener('keydown', onKeyDown, true);
    return () => window.removeEventListener('keydown', onKeyDown, true);
  }, []);
}
