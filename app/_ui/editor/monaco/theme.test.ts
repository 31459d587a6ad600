import { expect, it } from 'vitest';
import { forcedTheme } from './forced-theme.ts';
import { editorTheme, toHex } from './theme.ts';

it('the editor’s theme reads colours as browsers compute them', () => {
  expect(toHex('rgb(18, 27, 36)')).toBe('#121b24');
  expect(toHex('rgba(0, 0, 0, 0.55)')).toBe('#0000008c');
});

it('the theme gives Monaco valid colours and the base that fits the colour scheme', () => {
  const theme = editorTheme((token) => toHex(`rgb(${token.length}, 0, 255)`), true);
  expect(theme.base).toBe('vs-dark');
  for (const colour of Object.values(theme.colors)) expect(colour).toMatch(/^#[0-9a-f]{6}([0-9a-f]{2})?$/);
  for (const rule of theme.rules) expect(rule.foreground).toMatch(/^[0-9a-f]{6}$/);
});

it.each([
  ['#202020', '#ffffff', 'hc-black'],
  ['#fffaef', '#3d3d3d', 'hc-light'],
])('the editor follows forced colours with a background of %s', (canvas, text, base) => {
  const colors = { 'editor.background': canvas, 'editor.foreground': text };
  expect(forcedTheme({ canvas, text })).toMatchObject({ base, colors });
});
