/**
 * Makes one command, with the insertion that it starts, one undo step. Monaco would begin a step at each word, and
 * merge `x`, `x` into one. Client only.
 */
import type { VimMode } from 'monaco-vim';
import { monaco } from '../monaco/monaco.ts';
import { Vim } from './library.ts';

/** The returned function gives Monaco its steps back. */
export function undoByCommand(vim: VimMode, editor: monaco.editor.ICodeEditor, isRewriting: () => boolean): () => void {
  const isInserting = (): boolean => Vim.maybeInitVimState_(vim).insertMode;
  let inCommand = false;
  let model: monaco.editor.ITextModel | null = null;
  let endStep = (): void => undefined;
  const release = (): void => void (model && Reflect.deleteProperty(model, 'pushStackElement'));
  const hold = (): void => {
    release();
    model = editor.getModel();
    if (!model) return;
    endStep = model.pushStackElement.bind(model);
    // A reset, the formatter and another tab's text keep steps of their own.
    model.pushStackElement = () => {
      if (!(inCommand || isInserting()) || !editor.hasTextFocus() || isRewriting()) endStep();
    };
  };
  hold();
  vim.on('vim-keypress', () => {
    if (!isInserting()) endStep();
    inCommand = true;
    // Vim carries out the command straight after this signal.
    queueMicrotask(() => (inCommand = false));
  });
  const listeners = [
    editor.onDidChangeModel(hold),
    // As in Vim, an arrow key or a click ends the insertion's step.
    editor.onDidChangeCursorPosition(({ reason }) => {
      if (reason === monaco.editor.CursorChangeReason.Explicit && !inCommand) endStep();
    }),
  ];
  return () => {
    for (const listener of listeners) listener.dispose();
    release();
  };
}
