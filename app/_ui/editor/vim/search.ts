/** `:s`, and searches that match case, as Vim's do. Client only. */
import type { VimMode } from 'monaco-vim';
import { monaco } from '../monaco/monaco.ts';
import { editorOf, Vim } from './library.ts';
import { VimRefusal } from './pattern.ts';
import { changesFor, readSubstitution } from './substitution.ts';

Vim.defineEx('substitute', 's', (vim, { argString = '', line = vim.getCursor().line, lineEnd = line }) => {
  try {
    substitute(vim, argString, Math.min(line, lineEnd), Math.max(line, lineEnd));
  } catch (error) {
    if (!(error instanceof VimRefusal)) throw error;
    vim.openNotification(error.message);
  }
});

function substitute(vim: VimMode, written: string, first: number, last: number): void {
  const editor = editorOf(vim);
  const state = Vim.getVimGlobalState_();
  const earlier = { pattern: state.query ?? null, replacement: state.lastSubstituteReplacePart ?? null };
  const substitution = readSubstitution(written, earlier);
  state.query = substitution.pattern;
  state.lastSubstituteReplacePart = substitution.replacement;
  const text = editor.getValue({ lineEnding: '\n', preserveBOM: false });
  const changes = changesFor(text, first, last, substitution);
  if (changes.length === 0) throw new VimRefusal('Pattern not found');
  // The model counts two characters for a Windows line ending, so its own offsets may differ.
  const placeOf = (offset: number): monaco.IPosition => {
    const lines = text.slice(0, offset).split('\n');
    return { lineNumber: lines.length, column: lines.at(-1)!.length + 1 };
  };
  const edits = changes.map(({ from, to, text }) => ({
    range: monaco.Range.fromPositions(placeOf(from), placeOf(to)),
    text,
  }));
  editor.pushUndoStop();
  editor.executeEdits('vim', edits, (made) => {
    const lineNumber = Math.max(...made.map(({ range }) => range.endLineNumber));
    const column = editor.getModel()?.getLineFirstNonWhitespaceColumn(lineNumber) || 1;
    return [monaco.Selection.fromPositions({ lineNumber, column })];
  });
  editor.pushUndoStop();
}

/** Otherwise `*` on `node` finds `Node` too, and `cgn` then changes it. */
export function matchCase(vim: VimMode): void {
  const exact = (query: RegExp): RegExp => new RegExp(query.source, query.flags.replace('i', ''));
  const getSearchCursor = vim.getSearchCursor.bind(vim);
  const addOverlay = vim.addOverlay.bind(vim);
  vim.getSearchCursor = (query: RegExp, place: unknown) => getSearchCursor(exact(query), place);
  vim.addOverlay = ({ query }: { query: RegExp }) => addOverlay({ query: exact(query) }, undefined, undefined);
}
