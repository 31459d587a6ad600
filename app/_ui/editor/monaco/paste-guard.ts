/** Keeps text from outside out of an exam or an attempt from memory. Client only. */
import type { monaco } from './monaco.ts';

export interface PasteGuard {
  /** Whether this text may be pasted. */
  isOwn(text: string): boolean;
  onRefused(): void;
}

/** Monaco's options under a guard. It drops nothing, and its search box recalls nothing from an earlier editor. */
export const guardedOptions = {
  dragAndDrop: false,
  dropIntoEditor: { enabled: false },
  selectionClipboard: false,
  // Monaco's types leave these two out.
  find: { history: 'never', replaceHistory: 'never' } as monaco.editor.IEditorFindOptions,
};

/**
 * Guards an editor and its boxes. Returns a function that lifts the guard. Monaco's own paste command needs separate
 * handling: it reads the clipboard directly and triggers `paste` without a DOM event.
 */
export function guardEditor(
  container: EventTarget,
  editor: Pick<monaco.editor.ICodeEditor, 'trigger'>,
  guard: PasteGuard,
): () => void {
  const lift = guardFields(container, guard);
  const trigger = editor.trigger.bind(editor);
  editor.trigger = (source, command, payload: { text?: string } | undefined) => {
    if (command === 'paste' && !guard.isOwn(payload?.text ?? '')) guard.onRefused();
    else trigger(source, command, payload);
  };
  return () => {
    lift();
    editor.trigger = trigger;
  };
}

/**
 * Guards every field inside `container` against a paste by shortcut, menu or middle click, and against any drop.
 * Returns a function that lifts the guard. Without `capture`, a guard further inside refuses first.
 */
export function guardFields(container: EventTarget, guard: PasteGuard, { capture = true } = {}): () => void {
  const lifted = new AbortController();
  const on = <Name extends keyof HTMLElementEventMap>(name: Name, hear: (event: HTMLElementEventMap[Name]) => void) =>
    container.addEventListener(name, hear as EventListener, { capture, signal: lifted.signal });
  const refuse = (event: Event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    guard.onRefused();
  };
  const check = (event: Event, text = '') => {
    if (!guard.isOwn(text)) refuse(event);
  };
  on('paste', (event) => check(event, event.clipboardData?.getData('text/plain')));
  on('beforeinput', (event) => {
    if (/^insertFrom(Paste|Drop|Yank)/.test(event.inputType))
      check(event, event.data ?? event.dataTransfer?.getData('text/plain'));
  });
  on('drop', refuse);
  on('dragover', (event) => {
    if (event.dataTransfer) event.dataTransfer.dropEffect = 'none';
    // No drop will follow, so the learner needs the reason now.
    refuse(event);
  });
  return () => lifted.abort();
}
