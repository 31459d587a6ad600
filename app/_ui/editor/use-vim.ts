'use client';
/** Keeps an editor's vim keys in step with the setting. */
import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import type { EditorHandle } from './mount/editor-handle.ts';

/** Returns the ref for the element that shows the mode. `editor` is null until Monaco has loaded. */
export function useVim(editor: EditorHandle | null, on: boolean, write: () => void): RefObject<HTMLSpanElement | null> {
  const statusRef = useRef<HTMLSpanElement>(null);
  const onWrite = useEffectEvent(write);
  useEffect(() => {
    const status = statusRef.current;
    if (!on || !editor || !status) return;
    editor.startVim({ status, onWrite: () => onWrite() });
    return () => editor.stopVim();
  }, [editor, on]);
  return statusRef;
}
