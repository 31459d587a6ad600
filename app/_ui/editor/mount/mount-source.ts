/**
 * A read-only Monaco editor for one source, sized to its content. Client only; loaded lazily by source-view.tsx. The
 * reader's own browser renders the text, and control characters are made visible.
 */
import type { Language } from '#contract/language/languages.ts';
import { appearance, followTheme } from '../monaco/appearance.ts';
import { indentAs } from '../monaco/language-support.ts';
import { monaco, readAs } from '../monaco/monaco.ts';

export interface SourceOptions {
  source: string;
  /** Null for prose. */
  language: Language | null;
  label: string;
}

export function mountSource(container: HTMLElement, { source, language, label }: SourceOptions): monaco.IDisposable {
  const stopTheme = followTheme();
  const model = monaco.editor.createModel(source, language === null ? 'plaintext' : readAs(language));
  const editor = monaco.editor.create(container, {
    ...appearance(),
    ariaLabel: label,
    model,
    readOnly: true,
    domReadOnly: true,
    renderLineHighlight: 'none',
    renderControlCharacters: true,
    renderValidationDecorations: 'off',
    occurrencesHighlight: 'off',
    wordWrap: language === null ? 'on' : 'off',
    links: false,
    hover: { enabled: 'off' },
    contextmenu: false,
    // Tab moves the focus out of this read-only view, and the wheel scrolls the page once the view reaches its end.
    tabFocusMode: true,
    scrollbar: { ...appearance().scrollbar, alwaysConsumeMouseWheel: false },
  });
  if (language !== null) indentAs(language, model);
  return {
    dispose() {
      stopTheme();
      editor.dispose();
      model.dispose();
    },
  };
}
