/** Overwrites text as Vim's `r` and `R` do. monaco-vim's own insert spaces and swallow characters. Client only. */
import { VimMode } from 'monaco-vim';
import { monaco } from '../monaco/monaco.ts';
import { editorOf, Vim } from './library.ts';

type Editor = monaco.editor.ICodeEditor;

/** The library hands over an empty character for Escape, an arrow and the like. */
Vim.defineAction('replace', (vim, { selectedCharacter: character, repeat }, { visualMode }) => {
  const editor = editorOf(vim);
  const model = editor.getModel();
  const caret = editor.getPosition();
  const selections = editor.getSelections();
  if (!model || !caret || !selections || character === '' || (visualMode && character === '\n')) return;
  if (visualMode) {
    const overwritten = (range: monaco.Range): string => model.getValueInRange(range).replace(/./gu, () => character);
    const [start] = selections.map((range) => range.getStartPosition()).sort(monaco.Position.compare);
    editor.executeEdits(
      'vim',
      selections.map((range) => ({ range, text: overwritten(range) })),
    );
    editor.setPosition(start ?? caret);
    return Vim.exitVisualMode(vim, false);
  }
  const line = model.getLineContent(caret.lineNumber);
  const rest = [...line.slice(caret.column - 1)];
  if (rest.length < repeat) return;
  const gone = rest.slice(0, repeat).join('').length;
  if (character !== '\n') return put(editor, gone, character.repeat(repeat), -character.length);
  const [indentation = ''] = /^\s*/.exec(line.slice(0, caret.column - 1)) ?? [];
  const [gap = ''] = /^\s*/.exec(rest.slice(repeat).join('')) ?? [];
  put(editor, gone + gap.length, `\n${indentation}`);
});

/** Replaces `length` units at the caret, which ends up `shift` units from the end of `text`. */
function put(editor: Editor, length: number, text: string, shift = 0): void {
  const caret = editor.getPosition();
  if (!caret) return;
  editor.executeEdits('vim', [{ range: monaco.Range.fromPositions(caret, caret.delta(0, length)), text }], (made) =>
    made.map(({ range }) => monaco.Selection.fromPositions(range.getEndPosition().delta(0, shift))),
  );
}

// The library's entry names a CodeMirror command, which Monaco lacks.
Reflect.deleteProperty(Reflect.get(VimMode.keyMap, 'vim-replace') as object, 'Backspace');

/** Takes over replace mode. Returns the function that types in it. */
export function mendReplaceMode(vim: VimMode, editor: Editor): (text: string) => void {
  /** What Backspace can take back: each typed character, what it overwrote, and where. */
  let steps: { typed: string; was: string; at: monaco.Position }[] = [];
  const remember = (): void => {
    const macros = Vim.getVimGlobalState_().macroModeState;
    if (!macros.isPlaying) macros.lastInsertModeChanges.changes = [steps.map(({ typed }) => typed).join('')];
  };
  vim.on('vim-mode-change', () => (steps = []));
  vim.on('cursorActivity', (_: VimMode, { reason }: monaco.editor.ICursorPositionChangedEvent) => {
    if (reason === monaco.editor.CursorChangeReason.Explicit) steps = [];
  });
  vim.handleReplaceMode = (key: string, event: monaco.IKeyboardEvent) => {
    if (key !== 'Backspace') return;
    event.preventDefault();
    event.stopPropagation();
    const step = steps.pop();
    const caret = editor.getPosition();
    if (!step || !caret) return editor.trigger('vim', 'cursorLeft', null);
    editor.executeEdits('vim', [{ range: monaco.Range.fromPositions(step.at, caret), text: step.was }]);
    editor.setPosition(step.at);
    remember();
  };
  return (text) => {
    for (const typed of text) {
      const at = editor.getPosition();
      if (!at) return;
      const [under = ''] =
        editor
          .getModel()
          ?.getLineContent(at.lineNumber)
          .slice(at.column - 1) ?? '';
      const was = typed === '\n' ? '' : under;
      put(editor, was.length, typed);
      steps.push({ typed, was, at });
    }
    remember();
  };
}
