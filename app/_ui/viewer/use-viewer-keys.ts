'use client';
/** The viewer's keys. Those that step go on while they are held. */
import { useLayoutEffect, useRef } from 'react';

export type Keys = Readonly<Record<string, (() => void) | undefined>>;

/** `steps`: while they are held, too; `once`: at each press. Both by `KeyboardEvent.key`, letters in lower case. */
export function useViewerKeys(steps: Keys, once: Keys): void {
  const latest = useRef({ steps, once });
  useLayoutEffect(() => {
    latest.current = { steps, once };
  });
  // Listens before the first paint, so that a page that shows never drops a key.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const key = event.key.length === 1 ? event.key.toLowerCase() : event.key;
      if (event.defaultPrevented || isTaken(event, key) || document.querySelector('dialog[open]')) return;
      const { steps, once } = latest.current;
      const does = own(steps, key) ?? (event.repeat ? undefined : own(once, key));
      if (!does) return;
      event.preventDefault();
      does();
    };
    window.addEventListener('keydown', onKeyDown);
    return () => window.removeEventListener('keydown', onKeyDown);
  }, []);
}

const own = (keys: Keys, key: string) => (Object.hasOwn(keys, key) ? keys[key] : undefined);

/** Whether a key belongs to the browser or to what has the focus. */
function isTaken({ ctrlKey, metaKey, altKey, target }: KeyboardEvent, key: string): boolean {
  // Many keyboards have brackets only with AltGr, which counts as Ctrl and Alt, or with Option.
  if ((ctrlKey || metaKey || altKey) && !(altKey && (key === '[' || key === ']'))) return true;
  if (!(target instanceof HTMLElement)) return false;
  // A slider handles arrows, Home and End itself. Its PageDown goes back, the opposite of a presenter's.
  if (target.matches('input[type=range]')) return /^(Arrow|Home$|End$)/.test(key);
  return target.matches('textarea, select, [contenteditable], input:not([type=radio])');
}
