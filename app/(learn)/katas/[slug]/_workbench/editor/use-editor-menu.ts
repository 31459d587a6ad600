'use client';
/** Connects the editor menu and its two shortcuts to the editor. */
import { useEffect, useRef } from 'react';
import { useEditorSettings } from '#ui/editor/use-editor-settings.ts';
import { useCaughtKeys } from '#ui/keyboard/use-shortcuts.ts';
import type { Solution } from './use-solution.ts';

/** `inCode` is false while the pane shows the argument instead, or the viewer covers it. */
export function useEditorMenu({ editor, ready, draft: { flush } }: Solution, inCode: boolean) {
  const [settings, changeSettings] = useEditorSettings();
  useEffect(() => editor?.configure(settings), [editor, settings]);
  /** The element that shows Vim's mode. */
  const vimRef = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    if (!settings.vim || !editor || !vimRef.current) return;
    editor.startVim({ status: vimRef.current, onWrite: () => void flush() });
    return () => editor.stopVim();
  }, [editor, settings.vim, flush]);
  const format = () => {
    editor?.focus();
    editor?.format();
  };
  const toggleWrap = () => changeSettings({ wordWrap: !settings.wordWrap });
  useCaughtKeys(inCode && ready ? { 'Alt+z': toggleWrap, 'Shift+Alt+f': format } : {});
  return { settings, changeSettings, format, vimRef };
}
