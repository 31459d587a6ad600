/**
 * Mends the places where monaco-vim 0.4 does not fit Monaco 0.57 or the workbench. Check each one when you upgrade
 * either. Client only.
 */
import type { VimMode } from 'monaco-vim';
import { monaco } from './monaco.ts';

interface MendOptions {
  /** Whether the page, not the learner, is changing the text right now. */
  isRewriting(): boolean;
  /** Hands vim a key. */
  press(key: string): void;
}

/** The returned function undoes what was changed on `editor`. */
export function mendAdapter(vim: VimMode, editor: monaco.editor.ICodeEditor, options: MendOptions): () => void {
  let inserting = false;
  vim.on('vim-mode-change', ({ mode }: { mode: string }) => {
    inserting = mode === 'insert' || mode === 'replace';
    // Vim takes Escape before Monaco can close these with it.
    if (!inserting)
      for (const command of ['hideSuggestWidget', 'closeParameterHints', 'leaveSnippet'])
        editor.trigger('vim', command, null);
  });
  // Monaco would merge `x`, `x` into one undo step.
  vim.on('vim-keypress', () => inserting || editor.pushUndoStop());

  // `.` must not repeat another tab's text or the formatter's edits.
  const dispatch = vim.dispatch.bind(vim);
  vim.dispatch = (signal, ...details) => {
    if (signal !== 'change' || !options.isRewriting()) dispatch(signal, ...details);
  };

  // `.` passes one string instead of a list, and only its first character would be inserted.
  const replaceSelections = vim.replaceSelections.bind(vim);
  vim.replaceSelections = (texts: string | string[]) =>
    replaceSelections(typeof texts === 'string' ? vim.getSelections().map(() => texts) : texts);

  // The adapter's `>>` throws on a line with odd indentation, such as the middle of a doc comment.
  vim.indentLine = (line: number, right = true) => shiftLine(editor, line + 1, right);

  // The adapter never ends vim's last operation, so vim would ignore what the mouse selects.
  const endOperation = () => Object.assign(vim, { curOp: {} });
  const container = editor.getContainerDomNode();
  container.addEventListener('pointerdown', endOperation, true);

  // AltGr, dead keys and on-screen keyboards type without a keydown that vim recognises.
  const trigger = editor.trigger.bind(editor);
  editor.trigger = (source, command, payload?: { text?: string }) => {
    if (inserting || command !== 'type') trigger(source, command, payload);
    else if (payload?.text?.length === 1) options.press(payload.text);
  };
  return () => {
    container.removeEventListener('pointerdown', endOperation, true);
    editor.trigger = trigger;
  };
}

function shiftLine(editor: monaco.editor.ICodeEditor, line: number, right: boolean): void {
  const text = editor.getModel()?.getLineContent(line) ?? '';
  if (text === '') return;
  const removed = right ? 0 : /^(\t| {0,2})/.exec(text)![0].length;
  editor.executeEdits('vim', [{ range: new monaco.Range(line, 1, line, removed + 1), text: right ? '  ' : '' }]);
}
