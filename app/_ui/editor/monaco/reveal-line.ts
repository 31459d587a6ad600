import type { editor } from 'monaco-editor/editor/editor.api.js';

/**
 * Selects a line from `column`, or from the end of its indentation, then scrolls to it and focuses the editor. Both
 * count from 1.
 */
export function revealLine(view: editor.ICodeEditor, model: editor.ITextModel, line: number, column?: number): void {
  const lineNumber = Math.min(Math.max(line, 1), model.getLineCount());
  const startColumn = column ?? (model.getLineFirstNonWhitespaceColumn(lineNumber) || 1);
  const endColumn = model.getLineMaxColumn(lineNumber);
  view.setSelection({ startLineNumber: lineNumber, startColumn, endLineNumber: lineNumber, endColumn });
  view.revealLineInCenterIfOutsideViewport(lineNumber);
  view.focus();
}
