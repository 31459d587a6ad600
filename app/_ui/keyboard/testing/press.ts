import type { KeyPress } from '../shortcut.ts';

export type Held = 'Ctrl' | 'Cmd' | 'Alt' | 'AltGraph' | 'Shift';

/** A key press that types `key` in the position `code`. */
export const press = (key: string, code: string, ...held: Held[]): KeyPress => ({
  key,
  code,
  keyCode: 0,
  isComposing: false,
  ctrlKey: held.includes('Ctrl'),
  metaKey: held.includes('Cmd'),
  altKey: held.includes('Alt'),
  shiftKey: held.includes('Shift'),
  getModifierState: (name) => held.includes(name as Held),
});
