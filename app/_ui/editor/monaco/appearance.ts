/** Styles Monaco with the page's font and colours. Client only. */
import { forcedTheme, readSystemColours } from './forced-theme.ts';
import { monaco } from './monaco.ts';
import { defaultFontSize, lineHeightOf, type EditorSettings } from './settings.ts';
import { colourReader, editorTheme, themeName } from './theme.ts';

/** The options that all of the site's editors share. */
export function appearance(): monaco.editor.IStandaloneEditorConstructionOptions {
  const root = getComputedStyle(document.documentElement);
  return {
    theme: themeName,
    // `followTheme` detects high contrast instead.
    autoDetectHighContrast: false,
    accessibilitySupport: 'auto',
    automaticLayout: true,
    fontFamily: root.getPropertyValue('--font-mono'),
    fontSize: defaultFontSize,
    lineHeight: lineHeightOf(defaultFontSize),
    fontLigatures: false,
    minimap: { enabled: false },
    stickyScroll: { enabled: true, maxLineCount: 2 },
    padding: { top: 8, bottom: 8 },
    lineNumbersMinChars: 4,
    lineDecorationsWidth: 14,
    folding: false,
    glyphMargin: false,
    scrollBeyondLastLine: false,
    renderLineHighlight: 'all',
    overviewRulerLanes: 0,
    fixedOverflowWidgets: true,
    showUnused: false,
    renderFinalNewline: 'on',
    guides: { indentation: false, bracketPairs: false },
    scrollbar: { verticalScrollbarSize: 10, horizontalScrollbarSize: 10, useShadows: false },
    'semanticHighlighting.enabled': false,
    wordBasedSuggestions: 'off',
    unicodeHighlight: { invisibleCharacters: true, ambiguousCharacters: false },
    // By default Monaco interrupts with the browser's own dialog, and offers to delete U+2028 and U+2029.
    unusualLineTerminators: 'off',
    tabSize: 2,
  };
}

/** The options that the editor menu changes. */
export const chosenAppearance = ({ fontSize, wordWrap }: EditorSettings): monaco.editor.IEditorOptions => ({
  fontSize,
  lineHeight: lineHeightOf(fontSize),
  wordWrap: wordWrap ? 'on' : 'off',
  wrappingIndent: 'indent',
});

/**
 * Gives Monaco the page's colours, and updates them when the scheme or forced colours change. Returns a function that
 * stops the updates.
 */
export function followTheme(): () => void {
  const forced = matchMedia('(forced-colors: active)');
  const theme = () => {
    if (forced.matches) return forcedTheme(readSystemColours(document.body));
    const { colourOf, dark } = colourReader(document.body);
    return editorTheme(colourOf, dark);
  };
  const apply = () => {
    monaco.editor.defineTheme(themeName, theme());
    monaco.editor.setTheme(themeName);
  };
  apply();
  const scheme = matchMedia('(prefers-color-scheme: dark)');
  for (const query of [scheme, forced]) query.addEventListener('change', apply);
  const observer = new MutationObserver(apply);
  observer.observe(document.documentElement, { attributes: true, attributeFilter: ['data-theme'] });
  return () => {
    for (const query of [scheme, forced]) query.removeEventListener('change', apply);
    observer.disconnect();
  };
}
