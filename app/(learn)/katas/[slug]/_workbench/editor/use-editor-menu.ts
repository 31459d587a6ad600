'use client';
/** Connects the editor menu and its two shortcuts to the editor. */
import { useEffect } from 'react';
import { useEditorSettings } from '#ui/editor/use-editor-settings.ts';
import { useVim } from '#ui/editor/use-vim.ts';
import { useCaughtKeys } from '#ui/keyboard/use-shortcuts.ts';
import type { Solution } from './use-solution.ts';

/** `inCode` is false while the pane shows the argument instead, or the viewer covers it. */
export function useEditorMenu({ editor, ready, draft }: Solution, inCode: boolean) {
  const [settings, changeSettings] = useEditorSettings();
  useEffect(() => editor?.configure(settings), [editor, settings]);
  const vimRef = useVim(editor, settings.vim, () => void draft.flush());
  const format = () => {
    editor?.focus();
    editor?.format();
  };
  const toggleWrap = () => changeSettings({ wordWrap: !settings.wordWrap });
  useCaughtKeys(inCode && ready ? { 'Alt+z': toggleWrap, 'Shift+Alt+f': format } : {});
  return { settings, changeSettings, format, vimRef };
}
