import { expect, test } from 'vitest';
import { shortcutOf } from './shortcut.ts';
import { press, type Held } from './testing/press.ts';

const workbench = ['Ctrl+Enter', "Ctrl+'", 'Ctrl+1', 'Ctrl+2', 'Ctrl+3', 'Ctrl+k'];
const viewer = [...'0123456789[]mvctlf?', 'End', 'Escape'];
const inWorkbench = (...stroke: Parameters<typeof press>) => shortcutOf(press(...stroke), workbench);
const inViewer = (...stroke: Parameters<typeof press>) => shortcutOf(press(...stroke), viewer);

/** The keys 1 to 0 without Shift. */
const digitRows = { US: '1234567890', French: '&é"\'(-è_çà', Belgian: '&é"\'(§è!çà', Czech: '+ěščřžýáíé' };

test.each(Object.entries(digitRows))('the digit row of a %s keyboard gives digits without Shift', (_, row) => {
  const meant = [...row].map((key, index) => inViewer(key, `Digit${(index + 1) % 10}`));
  expect(meant.join('')).toBe('1234567890');
});

test('Ctrl 1, 2 and 3 work on French, Belgian and Czech keyboards, with or without Shift', () => {
  expect(inWorkbench('&', 'Digit1', 'Ctrl')).toBe('Ctrl+1');
  expect(inWorkbench('é', 'Digit2', 'Ctrl')).toBe('Ctrl+2');
  expect(inWorkbench('"', 'Digit3', 'Cmd')).toBe('Ctrl+3');
  expect(inWorkbench('š', 'Digit3', 'Ctrl')).toBe('Ctrl+3');
  expect(inWorkbench('1', 'Digit1', 'Ctrl', 'Shift')).toBe('Ctrl+1');
});

test('a symbol typed with Shift on the digit row is not a digit', () => {
  expect(inViewer('!', 'Digit1', 'Shift')).toBeUndefined();
  expect(inWorkbench('@', 'Digit2', 'Ctrl', 'Shift')).toBeUndefined();
  expect(inViewer('?', 'Digit7', 'Shift')).toBe('?');
});

test('a key means the character it types if the page offers that, and its digit otherwise', () => {
  expect(shortcutOf(press('-', 'Digit6'), ['6', '-'])).toBe('-');
  expect(shortcutOf(press('-', 'Digit6'), ['6'])).toBe('6');
});

test('the number pad gives digits and Enter, and moves the caret when Num Lock is off', () => {
  expect(inViewer('1', 'Numpad1')).toBe('1');
  expect(inWorkbench('2', 'Numpad2', 'Ctrl')).toBe('Ctrl+2');
  expect(inWorkbench('Enter', 'NumpadEnter', 'Ctrl')).toBe('Ctrl+Enter');
  expect(inViewer('End', 'Numpad1')).toBe('End');
  expect(inWorkbench('End', 'Numpad1', 'Ctrl')).toBeUndefined();
});

test.each<[string, string, string, ...Held[]]>([
  ['US', "'", 'Quote'],
  ['US International', 'Dead', 'Quote'],
  ['Dvorak', "'", 'KeyQ'],
  ['French', "'", 'Digit4'],
  ['German', "'", 'Backslash', 'Shift'],
  ['German', 'ä', 'Quote'],
  ['Czech', '§', 'Quote'],
  ['Russian', 'э', 'Quote'],
])('on a %s keyboard, Ctrl with %s starts a run', (_, key, code, ...held) => {
  expect(inWorkbench(key, code, 'Ctrl', ...held)).toBe("Ctrl+'");
});

test.each<[string, string, string, ...Held[]]>([
  ['Dvorak', '-', 'Quote'],
  ['Dvorak', '=', 'BracketRight'],
  ['French', '-', 'Digit6'],
  ['Czech', '+', 'Digit1'],
  ['Swiss', '+', 'Digit1', 'Shift'],
  ['US', '0', 'Digit0'],
])('on a %s keyboard, Ctrl with %s is left to the browser’s zoom', (_, key, code, ...held) => {
  const offered = [...workbench, 'Ctrl+6', 'Ctrl+0', '-', '+', '=', '0'];
  expect(shortcutOf(press(key, code, 'Ctrl', ...held), offered)).toBeUndefined();
});

test('Latin letters mean themselves, in any position and either case', () => {
  expect(inWorkbench('k', 'KeyV', 'Ctrl')).toBe('Ctrl+k');
  expect(inWorkbench('t', 'KeyK', 'Ctrl')).toBeUndefined();
  expect(inViewer('M', 'Semicolon')).toBe('m');
  expect(inViewer(',', 'KeyM')).toBeUndefined();
  expect(inViewer('è', 'KeyT')).toBeUndefined();
});

test('Russian and Greek letters mean the US key in their position', () => {
  expect(inViewer('м', 'KeyV')).toBe('v');
  expect(inViewer('Ω', 'KeyV', 'Shift')).toBe('v');
  expect(inViewer('х', 'BracketLeft')).toBe('[');
  expect(inWorkbench('л', 'KeyK', 'Ctrl')).toBe('Ctrl+k');
  expect(inWorkbench('κ', 'KeyK', 'Cmd')).toBe('Ctrl+k');
});

test('the editor and the browser keep their own shortcuts', () => {
  expect(inWorkbench('K', 'KeyK', 'Ctrl', 'Shift')).toBeUndefined();
  expect(inWorkbench('Enter', 'Enter', 'Ctrl', 'Shift')).toBeUndefined();
  expect(inViewer('с', 'KeyC', 'Ctrl')).toBeUndefined();
  expect(inViewer('f', 'KeyF', 'Alt')).toBeUndefined();
  expect(inViewer('[', 'BracketLeft', 'Cmd')).toBeUndefined();
});

test.each<[string, ...Held[]]>([
  ['Windows', 'Ctrl', 'Alt'],
  ['Linux', 'AltGraph'],
  ['macOS', 'Alt'],
])('on %s, AltGr or Option only types its character', (_, ...held) => {
  expect(inViewer('[', 'Digit8', ...held)).toBe('[');
  expect(inViewer('{', 'Digit7', ...held)).toBeUndefined();
  expect(inViewer('ć', 'KeyC', ...held)).toBeUndefined();
  expect(inWorkbench('#', 'Digit3', ...held)).toBeUndefined();
  expect(inWorkbench("'", 'KeyP', ...held)).toBeUndefined();
});

test('keys that an input method handles are not shortcuts', () => {
  expect(shortcutOf({ ...press('Enter', 'Enter', 'Ctrl'), isComposing: true }, workbench)).toBeUndefined();
  expect(shortcutOf({ ...press('Escape', 'Escape'), keyCode: 229 }, viewer)).toBeUndefined();
  expect(shortcutOf({ ...press('Process', 'Digit1'), keyCode: 229 }, viewer)).toBeUndefined();
});

test('Alt shortcuts work on US, Russian and Mac keyboards, and never steal a typed letter', () => {
  const inEditor = (...stroke: Parameters<typeof press>) => shortcutOf(press(...stroke), ['Alt+z', 'Shift+Alt+f']);
  for (const key of ['z', 'я', 'Ω']) expect(inEditor(key, 'KeyZ', 'Alt')).toBe('Alt+z');
  expect(inEditor('F', 'KeyF', 'Alt', 'Shift')).toBe('Shift+Alt+f');
  expect(inEditor('f', 'KeyF', 'Alt')).toBeUndefined();
  expect(inEditor('ż', 'KeyZ', 'Alt')).toBeUndefined();
  expect(inEditor('ż', 'KeyZ', 'Ctrl', 'Alt')).toBeUndefined();
  expect(inEditor('z', 'KeyZ', 'AltGraph')).toBeUndefined();
});
