/** Monaco's diff editor over two texts. Client only; loaded lazily by diff-editor.tsx. */
import 'monaco-editor/features/diffEditor/register.js';
import type { Language } from '#contract/language/languages.ts';
import { appearance, followTheme } from '../monaco/appearance.ts';
import { indentAs } from '../monaco/language-support.ts';
import { editedAs, monaco, readAs } from '../monaco/monaco.ts';
import { guardedOptions, guardEditor, type PasteGuard } from '../monaco/paste-guard.ts';
import { keepTypedLines } from '../monaco/typed-lines.ts';

export interface DiffOptions {
  left: string;
  right: string;
  language: Language | 'markdown';
  /** For a left-hand text that may be in another language. */
  leftLanguage?: Language | null;
  /** Whether the right-hand text is editable. */
  editable: boolean;
  pasteGuard?: PasteGuard | null;
  onChange?(right: string): void;
  /** Called with the number of changes each time Monaco recomputes the diff. */
  onDifferences?(count: number): void;
}

export interface DiffHandle {
  /** Goes to the next or previous change, and wraps around at the ends. */
  goTo(direction: 'next' | 'previous'): void;
  dispose(): void;
}

/** Below this width the two texts share one column. */
const sideBySidePx = 720;

export function mountDiff(container: HTMLElement, options: DiffOptions): DiffHandle {
  const stopTheme = followTheme();
  const idOf = options.editable ? editedAs : readAs;
  const language = options.language === 'markdown' ? 'plaintext' : idOf(options.language);
  const original = monaco.editor.createModel(
    options.left,
    options.leftLanguage ? readAs(options.leftLanguage) : language,
  );
  const modified = monaco.editor.createModel(options.right, language);
  const editor = monaco.editor.createDiffEditor(container, {
    ...appearance(),
    originalEditable: false,
    readOnly: !options.editable,
    ...(!options.editable && { renderLineHighlight: 'none' }),
    renderSideBySideInlineBreakpoint: sideBySidePx,
    renderOverviewRuler: false,
    wordWrap: options.language === 'markdown' ? 'on' : 'off',
    ...(options.pasteGuard && guardedOptions),
  });
  if (options.language !== 'markdown') {
    indentAs(options.leftLanguage ?? options.language, original);
    indentAs(options.language, modified);
  }
  editor.setModel({ original, modified });
  const right = editor.getModifiedEditor();
  keepTypedLines(right);
  const stopLabels = [keepLabel(editor.getOriginalEditor(), 'Before'), keepLabel(right, 'After')];
  const listening = modified.onDidChangeContent(() => options.onChange?.(modified.getValue()));
  const counting = editor.onDidUpdateDiff(() => options.onDifferences?.(editor.getLineChanges()?.length ?? 0));
  const liftGuard = options.pasteGuard && guardEditor(container, right, options.pasteGuard);
  return {
    goTo: (direction) => editor.goToDiff(direction),
    dispose() {
      listening.dispose();
      counting.dispose();
      for (const stop of stopLabels) stop.dispose();
      liftGuard?.();
      stopTheme();
      editor.dispose();
      original.dispose();
      modified.dispose();
    },
  };
}

/**
 * Monaco has options for the two labels, but forgets them when any other option of the diff editor changes, even its
 * width.
 */
function keepLabel(editor: monaco.editor.ICodeEditor, ariaLabel: string): monaco.IDisposable {
  const name = () => editor.updateOptions({ ariaLabel });
  name();
  return editor.onDidChangeConfiguration(name);
}
