import { shortcutOf, type KeyPress } from '#ui/keyboard/shortcut.ts';

/** The shortcuts for the fifteen concepts: 1 to 9, then A to F. */
const keys = [...'123456789abcdef'];

/** `index` counts from 0. */
export const keyOfConcept = (index: number): string => keys[index]?.toUpperCase() ?? '';

/** The index of the concept that a key picks; undefined for any other key. */
export function conceptAt(press: KeyPress): number | undefined {
  const key = shortcutOf(press, keys);
  return key === undefined ? undefined : keys.indexOf(key);
}
