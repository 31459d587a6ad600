/** Blocks pasting and dropping, because an attempt from memory must be typed. Client only. */
import type { monaco } from './monaco.ts';

/** The events that insert untyped text, whether by shortcut, menu, middle click or dragging. */
const arrivals = ['paste', 'drop'] as const;

/**
 * Refuses all text that was not typed, and calls `onRefused`. Returns a function that lifts the ban. Monaco's own paste
 * command needs separate handling: it reads the clipboard directly and triggers `paste` without a DOM event.
 */
export function refusePaste(
  container: HTMLElement,
  editor: Pick<monaco.editor.ICodeEditor, 'trigger'>,
  onRefused: () => void,
): () => void {
  const allowArrivals = refuseArrivals(container, onRefused);
  const trigger = editor.trigger.bind(editor);
  editor.trigger = (source, command, payload) => {
    if (command === 'paste') onRefused();
    else trigger(source, command, payload);
  };
  return () => {
    allowArrivals();
    editor.trigger = trigger;
  };
}

/** Refuses pastes and drops into any field inside `container`. Returns a function that lifts the ban. */
export function refuseArrivals(container: HTMLElement, onRefused: () => void): () => void {
  const refuse = (event: Event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    onRefused();
  };
  const refuseInput = (event: InputEvent) => {
    if (/^insertFrom(Paste|Drop|Yank)/.test(event.inputType)) refuse(event);
  };
  const refuseDrag = (event: DragEvent) => {
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.dataTransfer) event.dataTransfer.dropEffect = 'none';
  };
  const ended = new AbortController();
  const listening = { capture: true, signal: ended.signal };
  for (const name of arrivals) container.addEventListener(name, refuse, listening);
  container.addEventListener('beforeinput', refuseInput, listening);
  container.addEventListener('dragover', refuseDrag, listening);
  return () => ended.abort();
}
