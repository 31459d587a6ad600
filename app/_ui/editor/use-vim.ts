'use client';
/** Keeps an editor's vim keys in step with the setting. */
import { useEffect, useEffectEvent, useRef, useState, type RefObject } from 'react';
import type { EditorHandle } from './mount-editor.ts';

export interface Vim {
  /** For the element that shows the mode. */
  statusRef: RefObject<HTMLSpanElement | null>;
  /** The script did not load. */
  failed: boolean;
}

/** `editor` is null until Monaco has loaded. */
export function useVim(editor: EditorHandle | null, on: boolean, write: () => void): Vim {
  const statusRef = useRef<HTMLSpanElement>(null);
  const [failed, setFailed] = useState(false);
  const onWrite = useEffectEvent(write);
  useEffect(() => {
    const status = statusRef.current;
    if (!on || !editor || !status) return;
    editor.startVim({ status, onWrite: () => onWrite() }).catch(() => setFailed(true));
    return () => {
      editor.stopVim();
      setFailed(false);
    };
  }, [editor, on]);
  return { statusRef, failed };
}
