'use client';
/** A game's keys. `useKeys` would take Enter and the arrows from a focused control, and knows no Shift with a digit. */
import { isWriting, shortcutOf, type KeyPress } from '#ui/keyboard/shortcut.ts';
import { useKeyDown } from '#ui/keyboard/use-key-down.ts';

const names = [...'abcdefghijklmnopqrstuvwxyz+=', 'Enter', 'Escape', 'ArrowUp', 'ArrowDown', 'ArrowRight'];

/** The moves' letters that Shift changes. Any other may be typed as the capital that the page shows. */
const shifted = 'knw';

/** Names a key as an `Offer` does. Digits go by position, because Shift changes what they type. A typed + wins. */
export function gameKeyOf(press: KeyPress): string | undefined {
  const digit = /^Digit(\d)$/.exec(press.code)?.[1];
  const isPlain = !press.ctrlKey && !press.metaKey && !press.altKey && !press.getModifierState('AltGraph');
  if (digit && isPlain && !shortcutOf(press, ['+', '?'])) return press.shiftKey ? `Shift+${digit}` : digit;
  const name = shortcutOf(press, [...names, ...'0123456789']);
  if (name === '=') return '+';
  if (name?.length !== 1) return name;
  return `${press.shiftKey && shifted.includes(name) ? 'Shift+' : ''}${name.toUpperCase()}`;
}

/** Whether a key belongs to the focused element: Enter presses it, or an arrow scrolls it. */
function isTaken({ target }: KeyboardEvent, key: string): boolean {
  if (!(target instanceof Element)) return false;
  if (key === 'Enter') return target.matches('a, button:not(.game-pick[aria-pressed=true])');
  return (key === 'ArrowUp' || key === 'ArrowDown') && target.matches('[tabindex="0"]:focus-visible');
}

export function useGameKeys(onKey: (key: string) => void): void {
  useKeyDown('bubble', (event) => {
    if (event.defaultPrevented || isWriting(event.target)) return;
    const key = gameKeyOf(event);
    if (!key || isTaken(event, key)) return;
    event.preventDefault();
    if (!event.repeat || ['ArrowUp', 'ArrowDown', 'U'].includes(key)) onKey(key);
  });
}
