/**
 * Which shortcut a key press means, on any keyboard layout. Every listener for a letter, digit, symbol or Ctrl shortcut
 * asks here.
 */

/** The parts of a `KeyboardEvent` that decide. */
export type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'code' | 'keyCode' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey' | 'isComposing' | 'getModifierState'
>;

/**
 * The shortcut among `offered` that `press` means, or undefined. Shortcuts are named by `KeyboardEvent.key`, with
 * letters in lower case and `Ctrl+` for Ctrl or Cmd: `j`, `?`, `Escape`, `Ctrl+Enter`, `Shift+Alt+f`. The character
 * that a key types wins over its position, so the French key for `-` and 6 zooms out on a page that offers `-`, and
 * picks node 6 on a page that does not.
 */
export function shortcutOf<Name extends string>(press: KeyPress, offered: readonly Name[]): Name | undefined {
  return meanings(press).find((name): name is Name => offered.includes(name as Name));
}

/** Whether `press` means this shortcut. */
export const isShortcut = (press: KeyPress, name: string): boolean => shortcutOf(press, [name]) !== undefined;

/** Safari ends a composition before it reports the Enter that confirmed it, which then only has this key code. */
const inputMethodKeyCode = 229;

/** With Ctrl, these zoom the browser. Chromium also zooms out on `_`. */
const zoomKeys = ['-', '_', '+', '=', '0'];

/** Best first. */
function meanings(press: KeyPress): string[] {
  // Chromium's autofill sends a keydown without a key.
  if (!press.key || press.isComposing || press.keyCode === inputMethodKeyCode) return [];
  const typed = press.key.length === 1 ? press.key.toLowerCase() : press.key;
  const isSymbol = /^[\p{P}\p{S}]$/u.test(typed);
  if (press.altKey && !press.ctrlKey && !press.metaKey && !isSymbol) return withAlt(press, typed);
  // AltGr, which Windows reports as Ctrl and Alt, and Option only type: many layouts have no other way to a bracket.
  if (press.altKey || press.getModifierState('AltGraph')) return isSymbol && !press.metaKey ? [typed] : [];

  const keys = [typed, ...byPosition(press)];
  if (!press.ctrlKey && !press.metaKey) return keys;
  if (zoomKeys.includes(typed)) return [];
  // Shift may be how a layout types a digit or a symbol. With any other key it makes another shortcut, such as the
  // editor's Ctrl Shift K.
  if (press.shiftKey) return isSymbol || /^\d$/.test(typed) ? [`Ctrl+${typed}`] : [];
  return keys.map((key) => `Ctrl+${key}`);
}

/** Only with a letter of the English alphabet or its place, because Option types ż on a Polish Mac. */
function withAlt(press: KeyPress, typed: string): string[] {
  const letters = [typed, ...byPosition(press)].filter((key) => /^[a-z]$/.test(key));
  return letters.map((letter) => `${press.shiftKey ? 'Shift+' : ''}Alt+${letter}`);
}

const usSymbols: Partial<Record<string, string>> = { BracketLeft: '[', BracketRight: ']', Period: '.', Slash: '/' };

/** What a US keyboard has in the key's position, if the layout has no better key for that. */
function byPosition({ key, code, shiftKey }: KeyPress): string[] {
  const [, digit, letter] = /^(?:Digit(\d)|Key([A-Z]))$/.exec(code) ?? [];
  // French, Belgian and Czech keyboards need Shift for digits.
  if (digit) return shiftKey ? [] : [digit];
  // Many layouts put ä, ù or an accent here. Dvorak's `-` and any other ASCII character mean themselves.
  if (code === 'Quote') return key === 'Dead' || /\P{ASCII}/u.test(key) ? ["'"] : [];
  // Russian or Greek keyboards type no Latin letters. Dvorak and AZERTY do, in other positions.
  const isOtherScript = /^[\p{L}\p{M}]/u.test(key) && !/\p{Script=Latin}/u.test(key);
  const onUsKeyboard = letter?.toLowerCase() ?? usSymbols[code];
  return isOtherScript && onUsKeyboard ? [onUsKeyboard] : [];
}

/** Whether a key press goes to a text field rather than to the page. */
export function isWriting(target: EventTarget | null): boolean {
  return (
    target instanceof Element && target.closest('input, textarea, select, [contenteditable], .monaco-editor') !== null
  );
}

/** Like `isWriting`, but radio buttons and checkboxes don't count, because they ignore letters. */
export const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  (target.matches('textarea, select, [contenteditable], input:not([type=radio], [type=checkbox])') ||
    target.closest('.monaco-editor') !== null);
