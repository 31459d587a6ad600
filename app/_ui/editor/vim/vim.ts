/** Vim keys for one editor, by monaco-vim. Client only. */
import { initVimMode, VimMode } from 'monaco-vim';
import type { monaco } from '../monaco/monaco.ts';
import { guardFields, type PasteGuard } from '../monaco/paste-guard.ts';
import { mendAdapter } from './adapter.ts';
import { addMissingKeys } from './keys.ts';
import { Vim } from './library.ts';
import { repeatInsertedText } from './repeat.ts';
import { matchCase } from './search.ts';
import { VimStatus } from './status.ts';
import { undoByCommand } from './undo.ts';

export interface VimOptions {
  /** An empty element for the mode, the command line and messages. */
  status: HTMLElement;
  /** Called by `:w`. */
  onWrite(): void;
}

interface VimSurroundings {
  /** Null if anything may be pasted. */
  pasteGuard: PasteGuard | null;
  /** Whether the page, not the learner, is changing the text right now. */
  isRewriting(): boolean;
}

// `mapclear` cannot remove a mapping of an ex command, so one could carry text into the next attempt. `:imap` and the
// rest call this too.
Vim.defineEx('map', 'map', (vim, { args: [keys, toKeys] = [] }, mode) => {
  if (keys === undefined || toKeys === undefined || /^:./.test(keys))
    vim.openNotification('Only keys can be mapped, as in :imap jk <Esc>');
  else Vim.map(keys, toKeys, mode);
});

// The library's `:g` throws in Monaco, and would stop halfway at the first line where its command finds nothing.
for (const name of ['global', 'vglobal'])
  Vim.defineEx(name, name[0]!, (vim) => vim.openNotification(`:${name} isn’t supported. Try :%s or a macro`));

// The library's `:y` ignores its range.
Vim.defineEx('yank', 'y', (vim, { args = [], line = vim.getCursor().line, lineEnd = line }) => {
  const text = vim.getRange({ line, ch: 0 }, { line: lineEnd, ch: vim.getLine(lineEnd).length });
  Vim.getRegisterController().pushText(args[0], 'yank', `${text}\n`, true);
});

// These go straight to the model, which knows nothing of the editor's lock.
for (const name of ['undo', 'redo'] as const) {
  const run = VimMode.commands[name];
  VimMode.commands[name] = (vim: VimMode) => vim.getOption('readOnly') || run(vim);
}

/** Starts in normal mode. The returned function gives the editor its usual keys back. */
export function startVim(
  editor: monaco.editor.IStandaloneCodeEditor,
  options: VimOptions & VimSurroundings,
): () => void {
  // Registers, macros, histories and mappings belong to the page. They would carry code past the paste guard.
  Vim.resetVimGlobalState_();
  Vim.mapclear();
  for (const [name, prefix] of [
    ['write', 'w'],
    ['wq', 'wq'],
    ['xit', 'x'],
  ] as const)
    Vim.defineEx(name, prefix, options.onWrite);

  const vim = initVimMode(editor, options.status, VimStatus);
  matchCase(vim);
  const mends = [
    mendAdapter(vim, editor, options.isRewriting),
    addMissingKeys(vim, editor),
    undoByCommand(vim, editor, options.isRewriting),
  ];
  const repeating = repeatInsertedText(vim, editor, Vim.getVimGlobalState_().macroModeState);
  // Otherwise `:s` would insert text that was pasted into the command line.
  const liftGuard = options.pasteGuard && guardFields(options.status, options.pasteGuard);
  return () => {
    liftGuard?.();
    repeating.dispose();
    for (const unmend of mends) unmend();
    vim.dispose();
  };
}
