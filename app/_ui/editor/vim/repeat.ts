/**
 * Makes vim's `.` repeat the text that an insertion left behind. monaco-vim records every edit instead, and so repeats
 * deleted typos, closing brackets that were typed over, and the start of a completed name. Client only.
 */
import type { VimMode } from 'monaco-vim';
import type { monaco } from '../monaco/monaco.ts';
import type { MacroState } from './library.ts';

/** Call it after vim has started, so that it has the last word on each edit. */
export function repeatInsertedText(
  vim: VimMode,
  editor: monaco.editor.ICodeEditor,
  macros: MacroState,
): monaco.IDisposable {
  let around: { before: string; after: string } | null = null;
  vim.on('vim-mode-change', ({ mode }: { mode: string }) => {
    around = null;
    if (mode !== 'insert') return;
    // Vim places the caret after it announces the mode.
    queueMicrotask(() => {
      const model = editor.getModel();
      const caret = editor.getPosition();
      if (!model || !caret) return;
      const text = model.getValue();
      const offset = model.getOffsetAt(caret);
      around = { before: text.slice(0, offset), after: text.slice(offset) };
    });
  });
  return editor.onDidChangeModelContent(() => {
    if (around === null || macros.isPlaying) return;
    const text = editor.getValue();
    const { before, after } = around;
    const isInsertion = text.length >= before.length + after.length && text.startsWith(before) && text.endsWith(after);
    if (isInsertion) macros.lastInsertModeChanges.changes = [text.slice(before.length, text.length - after.length)];
  });
}
