/**
 * Mends the places where monaco-vim 0.4 does not fit Monaco 0.58 or the workbench. Check each one when you upgrade
 * either. Client only.
 *
 * Known differences from Vim: `cc`, `S`, `O` and Ctrl U may drop the indentation; `di{` over several lines leaves both
 * braces on one; deleting the last lines may leave an empty one; Ctrl O stays in normal mode after `:` or a search;
 * and Ctrl C in visual mode copies nothing.
 */
import type { VimMode } from 'monaco-vim';
import { monaco } from '../monaco/monaco.ts';
import { Vim } from './library.ts';
import { mendReplaceMode } from './replace.ts';

/**
 * `isRewriting` says whether the page, not the learner, is changing the text right now. The returned function undoes
 * what was changed on `editor`.
 */
export function mendAdapter(vim: VimMode, editor: monaco.editor.ICodeEditor, isRewriting: () => boolean): () => void {
  const overwrite = mendReplaceMode(vim, editor);
  let replacing = false;
  let inserting = false;
  vim.on('vim-mode-change', ({ mode }: { mode: string }) => {
    replacing = mode === 'replace';
    inserting = mode === 'insert' || replacing;
    // Vim takes Escape before Monaco can close these with it.
    if (!inserting)
      for (const command of ['hideSuggestWidget', 'closeParameterHints', 'leaveSnippet'])
        editor.trigger('vim', command, null);
  });

  // `.` must not repeat another tab's text or the formatter's edits.
  const dispatch = vim.dispatch.bind(vim);
  vim.dispatch = (signal, ...details) => {
    if (signal !== 'change' || !isRewriting()) dispatch(signal, ...details);
  };

  // `.` passes one string instead of a list, and only its first character would be inserted.
  const replaceSelections = vim.replaceSelections.bind(vim);
  vim.replaceSelections = (texts: string | string[]) => {
    if (typeof texts !== 'string') replaceSelections(texts);
    else if (replacing) overwrite(texts);
    else replaceSelections(vim.getSelections().map(() => texts));
  };

  // The adapter's marks stay at their line number, so `d'a` would delete other lines after an edit above.
  vim.setBookmark = (place: Place) => trackedMark(editor, place) as ReturnType<VimMode['setBookmark']>;

  // The adapter's `=` needs a formatter for ranges, and Prettier formats whole files here.
  vim.smartIndent = () => vim.openNotification('= isn’t supported. Shift Alt F formats your code');

  // The adapter's `>>` throws on a line with odd indentation, such as the middle of a doc comment.
  vim.indentLine = (line: number, right = true) => shiftLine(editor, line + 1, right);

  // The adapter never ends vim's last operation, so vim would ignore what the mouse selects.
  const endOperation = () => Object.assign(vim, { curOp: {} });
  const container = editor.getContainerDomNode();
  container.addEventListener('pointerdown', endOperation, true);

  // AltGr, dead keys and on-screen keyboards type without a keydown that vim recognises.
  const trigger = editor.trigger.bind(editor);
  editor.trigger = (source, command, payload?: { text?: string }) => {
    if (replacing && command === 'type') overwrite(payload?.text ?? '');
    else if (inserting || command !== 'type') trigger(source, command, payload);
    else if (payload?.text?.length === 1) Vim.handleKey(vim, payload.text);
  };
  return () => {
    container.removeEventListener('pointerdown', endOperation, true);
    editor.trigger = trigger;
  };
}

/** Counted from 0. */
interface Place {
  line: number;
  ch: number;
}

function trackedMark(editor: monaco.editor.ICodeEditor, place: Place): { find(): Place; clear(): void } {
  const range = monaco.Range.fromPositions({ lineNumber: place.line + 1, column: place.ch + 1 });
  const stickiness = monaco.editor.TrackedRangeStickiness.NeverGrowsWhenTypingAtEdges;
  const marks = editor.createDecorationsCollection([{ range, options: { stickiness } }]);
  return {
    clear: () => marks.clear(),
    find() {
      // The editor drops its decorations when the learner chooses another language.
      const { endLineNumber, endColumn } = marks.getRange(0) ?? range;
      return { line: endLineNumber - 1, ch: endColumn - 1 };
    },
  };
}

function shiftLine(editor: monaco.editor.ICodeEditor, line: number, right: boolean): void {
  const text = editor.getModel()?.getLineContent(line) ?? '';
  if (text === '') return;
  const removed = right ? 0 : /^(\t| {0,2})/.exec(text)![0].length;
  editor.executeEdits('vim', [{ range: new monaco.Range(line, 1, line, removed + 1), text: right ? '  ' : '' }]);
}
