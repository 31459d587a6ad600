/**
 * A phone's keyboard pastes by typing, and Monaco indents after each typed line break, which turns indented code into a
 * staircase (microsoft/monaco-editor issue 4409).
 */
import type { monaco } from './monaco.ts';

/**
 * Makes `editor` insert text that contains line breaks unchanged. A line break on its own is Enter, and still indents.
 */
export function keepTypedLines(editor: Pick<monaco.editor.ICodeEditor, 'trigger' | 'pushUndoStop'>): void {
  const trigger = editor.trigger.bind(editor);
  editor.trigger = (source, command, payload?: { text?: string }) => {
    const text = command === 'type' ? (payload?.text ?? '') : '';
    if (!/[\r\n]/.test(text) || /^\r?\n$/.test(text)) return trigger(source, command, payload);
    editor.pushUndoStop();
    // Monaco indents and closes brackets only if the source is 'keyboard'.
    trigger('typed-lines', command, payload);
    editor.pushUndoStop();
  };
}
