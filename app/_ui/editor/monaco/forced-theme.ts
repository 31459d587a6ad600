/**
 * The editor under forced colours, such as Windows' contrast themes. Monaco opts out of them, so its theme has to
 * follow them.
 */
import type { editor } from 'monaco-editor/editor/editor.api.js';
import { isDark, toHex } from './theme.ts';

/** The system's background and text colours, as #rrggbb. */
export interface SystemColours {
  canvas: string;
  text: string;
}

export function readSystemColours(root: HTMLElement): SystemColours {
  const probe = root.ownerDocument.createElement('span');
  probe.style.color = 'CanvasText';
  probe.style.backgroundColor = 'Canvas';
  root.append(probe);
  const { color, backgroundColor } = getComputedStyle(probe);
  const colours = { canvas: toHex(backgroundColor).slice(0, 7), text: toHex(color).slice(0, 7) };
  probe.remove();
  return colours;
}

/** Monaco's high-contrast theme, which outlines what ours tints, on the system's own background. */
export function forcedTheme({ canvas, text }: SystemColours): editor.IStandaloneThemeData {
  const plain = ['', 'identifier', 'function', 'delimiter'];
  const brackets = [1, 2, 3, 4, 5, 6].map((depth) => `editorBracketHighlight.foreground${depth}`);
  const inText = ['editor.foreground', 'editorCursor.foreground', 'editorLineNumber.foreground', ...brackets];
  const dark = isDark(canvas);
  return {
    base: dark ? 'hc-black' : 'hc-light',
    inherit: true,
    rules: plain.map((token) => ({ token, foreground: text.slice(1) })),
    colors: {
      'editor.background': canvas,
      // Monaco would fade it until the white text on it is hard to read.
      ...(!dark && { 'editor.inactiveSelectionBackground': '#595959' }),
      ...Object.fromEntries(inText.map((name) => [name, text])),
    },
  };
}
