'use client';
/** A desk's keyboard shortcuts. They work inside Monaco too, because the listener catches keys in the capture phase. */
import { shortcutOf } from './shortcut.ts';
import { useKeyDown } from './use-key-down.ts';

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
  useKeyDown('capture', (event) => {
    const name = shortcutOf(event, Object.keys(actions));
    const does = name && actions[name];
    if (!does || document.querySelector('[data-own-keys]:focus-within')) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) does();
  });
}
