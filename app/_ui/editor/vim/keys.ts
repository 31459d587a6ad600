/** Vim's keys that monaco-vim leaves to Monaco or the browser, which do something else with them. Client only. */
import type { VimMode } from 'monaco-vim';
import { shortcutOf } from '#ui/keyboard/shortcut.ts';
import type { monaco } from '../monaco/monaco.ts';
import { tabMovesFocus } from '../monaco/tab-key.ts';
import { Vim } from './library.ts';

type Keys = Readonly<Partial<Record<string, () => void>>>;

/** Call it after vim has started, so that it gets only the keys that vim has passed over. */
export function addMissingKeys(vim: VimMode, editor: monaco.editor.ICodeEditor): () => void {
  const state = () => Vim.maybeInitVimState_(vim);
  const press = (key: string) => () => Vim.handleKey(vim, key);
  /** `register` follows Ctrl R. `command` follows Ctrl O, and knows whether the caret was past the line's end. */
  let awaited: { kind: 'register' } | { kind: 'command'; line: number; atEnd: boolean } | null = null;

  const inserting: Keys = {
    'Ctrl+h': () => editor.trigger('keyboard', 'deleteLeft', null),
    'Ctrl+r': () => (awaited = { kind: 'register' }),
    'Ctrl+o': () => {
      const { line, ch } = vim.getCursor();
      const atEnd = ch === vim.getLine(line).length;
      Vim.handleKey(vim, '<Esc>');
      if (!atEnd) vim.setCursor(line, ch);
      awaited = { kind: 'command', line, atEnd };
    },
  };
  // Monaco would indent, or open Replace.
  const commanding: Keys = { 'Ctrl+h': press('h'), 'Ctrl+]': () => undefined };
  const selecting: Keys = { ...commanding, Backspace: press('h'), Delete: press('d'), Enter: press('+') };

  const resumeInserting = (): void => {
    if (awaited?.kind !== 'command') return;
    const { line, atEnd } = awaited;
    const { insertMode, visualMode, inputState, lastHPos } = state();
    if (visualMode || inputState.keyBuffer.length > 0 || inputState.operator || inputState.registerName) return;
    awaited = null;
    if (insertMode || !editor.hasTextFocus()) return;
    const caret = vim.getCursor();
    const stayed = atEnd && caret.line === line && caret.ch >= vim.getLine(line).length - 1;
    Vim.handleKey(vim, stayed || lastHPos === Infinity ? 'a' : 'i');
  };

  const keys = editor.onKeyDown((event) => {
    const pressed = event.browserEvent;
    if (['Shift', 'Control', 'Alt', 'AltGraph', 'Meta'].includes(pressed.key) || pressed.metaKey) return;
    // Monaco may call this listener in the middle of vim's command.
    if (awaited?.kind === 'command') queueMicrotask(resumeInserting);
    if (pressed.defaultPrevented) return;
    const { insertMode, visualMode } = state();
    const offered = insertMode ? inserting : visualMode ? selecting : commanding;
    const isIndenting = pressed.key === 'Tab' && !insertMode && !tabMovesFocus();
    const does = isIndenting ? press('<C-i>') : offered[shortcutOf(pressed, Object.keys(offered)) ?? ''];
    if (!does) return;
    event.preventDefault();
    event.stopPropagation();
    does();
  });

  // Before vim, which would take a register's name as the start of a mapping.
  const onRegister = (event: KeyboardEvent): void => {
    if (awaited?.kind !== 'register' || ['Shift', 'Control', 'Alt', 'AltGraph'].includes(event.key)) return;
    awaited = null;
    event.preventDefault();
    event.stopPropagation();
    if (!/^["\w.-]$/.test(event.key)) return;
    // Monaco indents and closes brackets only if the source is 'keyboard'.
    editor.trigger('vim', 'type', { text: Vim.getRegisterController().getRegister(event.key).toString() });
  };
  const container = editor.getContainerDomNode();
  container.addEventListener('keydown', onRegister, true);
  return () => {
    keys.dispose();
    container.removeEventListener('keydown', onRegister, true);
  };
}
