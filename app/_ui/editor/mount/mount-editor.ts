/**
 * One Monaco editor with a model per language, behind the small interface that a workbench needs. Client only; loaded
 * lazily by code-editor.tsx.
 */
import type { Language } from '#contract/language/languages.ts';
import { compareLines } from '#ui/text/line-difference.ts';
import type { TypeState } from '../checks/type-state.ts';
import { appearance, chosenAppearance, followTheme } from '../monaco/appearance.ts';
import { indentAs, supportOf } from '../monaco/language-support.ts';
import { monaco } from '../monaco/monaco.ts';
import { guardedOptions, guardEditor } from '../monaco/paste-guard.ts';
import { watchTab } from '../monaco/tab-key.ts';
import { keepTypedLines } from '../monaco/typed-lines.ts';
import { startVim } from '../vim/vim.ts';
import type { EditorHandle, EditorOptions, Materials } from './editor-handle.ts';
import { openSolution, type OpenSolution } from './open-solution.ts';
import { replaceText, takeText } from './take-text.ts';

const remarksOwner = 'verdict';

/** How long after the last keystroke the editor queries the language service. */
const examineAfterMs = 300;

/** Creates the editor in `container`, without changing the container's size. */
export function mountEditor(container: HTMLElement, options: EditorOptions): EditorHandle {
  const stopTheme = followTheme();
  let shown = options.language;
  let disposed = false;
  /** The texts of the languages that are not open yet. */
  let sources = options.sources;
  // Each opens when it is first shown, so an unused language starts no checker.
  const solutions = new Map<Language, OpenSolution>();
  const open = (language: Language, { contract, starters }: Materials): OpenSolution => {
    sources = { ...starters, ...sources };
    const { kata, slug, onFormat } = options;
    const counted = options.counted(language);
    const onState = (state: TypeState) => !disposed && language === shown && options.onTypes(state);
    const solution = openSolution({
      kata,
      slug,
      language,
      contract,
      source: sources[language] ?? '',
      counted,
      onFormat,
      onState,
    });
    // Monaco gives a model the undo history of an earlier one with the same path and text. Setting the text clears it.
    if (options.pasteGuard) solution.model.setValue(solution.model.getValue());
    solution.model.onDidChangeContent(() => taking || changed(language, solution.model.getValue()));
    solutions.set(language, solution);
    return solution;
  };
  const changed = (language: Language, source: string) => {
    options.onChange(language, source);
    examineSoon();
  };
  const examineSoon = () => {
    clearTimeout(pause);
    pause = setTimeout(() => current.examine(), examineAfterMs);
  };
  let pause: ReturnType<typeof setTimeout> | undefined;
  /** True while `takeText` steps through intermediate texts, which must be neither shown nor saved. */
  let taking = false;
  let current = open(shown, options.materials);
  const editor = monaco.editor.create(container, {
    ...appearance(),
    ...chosenAppearance(options.settings),
    ariaLabel: 'Your solution',
    model: current.model,
    // Lines of Go and Python often end in a name. If that is typed out, Enter must break the line.
    acceptSuggestionOnEnter: 'smart',
    // Monaco otherwise ignores a language's rules for indentation.
    autoIndent: 'full',
    ...(options.pasteGuard && guardedOptions),
  });
  // A page's first editor resets the options of every model.
  indentAs(shown, current.model);
  keepTypedLines(editor);
  editor.onDidPaste(() => supportOf(shown).afterPaste?.(editor));
  const liftGuard = options.pasteGuard && guardEditor(container, editor, options.pasteGuard);
  let formatting = false;
  let endVim: (() => void) | null = null;
  const stopVim = () => {
    endVim?.();
    endVim = null;
  };
  const views = new Map<Language, monaco.editor.ICodeEditorViewState | null>();

  editor.onDidChangeCursorPosition(({ position }) => options.onCursor(position.lineNumber, position.column));
  const tabFocus = watchTab(editor, options.onTab);
  current.examine();

  return {
    show(language, materials) {
      if (language === shown) return;
      views.set(shown, editor.saveViewState());
      shown = language;
      current = solutions.get(language) ?? open(language, materials);
      editor.setModel(current.model);
      editor.restoreViewState(views.get(language) ?? null);
      const position = editor.getPosition();
      options.onCursor(position?.lineNumber ?? 1, position?.column ?? 1);
      options.onTypes({ kind: 'starting' });
      current.examine();
    },
    source: (language) => solutions.get(language)?.model.getValue() ?? sources[language],
    replace: (source) => replaceText(current.model, source),
    take(language, source) {
      const model = solutions.get(language)?.model;
      if (!model) {
        sources = { ...sources, [language]: source };
        return;
      }
      const view = editor.saveViewState();
      const caret = editor.getPosition();
      const before = editor.getValue();
      taking = true;
      try {
        takeText(model, source);
      } finally {
        taking = false;
      }
      editor.restoreViewState(view);
      // The caret stays with its line, which the other tab may have moved.
      const line = caret && compareLines(before, editor.getValue()).lineNow(caret.lineNumber);
      if (line && line !== caret.lineNumber) editor.setPosition(caret.with(line));
      examineSoon();
    },
    lock: (readOnly) => editor.updateOptions({ readOnly }),
    undo: () => editor.trigger('workbench', 'undo', null),
    format() {
      formatting = true;
      const action = editor.getAction('editor.action.formatDocument');
      void action?.run().finally(() => (formatting = false));
    },
    configure: (settings) => editor.updateOptions(chosenAppearance(settings)),
    startVim(vimOptions) {
      stopVim();
      endVim = startVim(editor, {
        ...vimOptions,
        pasteGuard: options.pasteGuard,
        isRewriting: () => taking || formatting,
      });
    },
    stopVim,
    reveal: (line, column) => revealLine(editor, current.model, line, column),
    remark(remarks) {
      const { model } = current;
      const markers = remarks.filter(({ line }) => line <= model.getLineCount());
      monaco.editor.setModelMarkers(
        model,
        remarksOwner,
        markers.map(({ line, column, message }) => ({
          severity: monaco.MarkerSeverity.Error,
          message,
          source: 'Verdict',
          startLineNumber: line,
          startColumn: column ?? (model.getLineFirstNonWhitespaceColumn(line) || 1),
          endLineNumber: line,
          endColumn: model.getLineMaxColumn(line),
        })),
      );
    },
    clearRemarks: () => monaco.editor.removeAllMarkers(remarksOwner),
    focus: () => editor.focus(),
    dispose() {
      disposed = true;
      clearTimeout(pause);
      stopTheme();
      stopVim();
      liftGuard?.();
      tabFocus.dispose();
      editor.dispose();
      for (const solution of solutions.values()) solution.dispose();
    },
  };
}

/**
 * Selects a line from `column`, or from the end of its indentation, then scrolls to it and focuses the editor. Both
 * count from 1.
 */
function revealLine(
  view: monaco.editor.ICodeEditor,
  model: monaco.editor.ITextModel,
  line: number,
  column?: number,
): void {
  const lineNumber = Math.min(Math.max(line, 1), model.getLineCount());
  const startColumn = column ?? (model.getLineFirstNonWhitespaceColumn(lineNumber) || 1);
  const endColumn = model.getLineMaxColumn(lineNumber);
  view.setSelection({ startLineNumber: lineNumber, startColumn, endLineNumber: lineNumber, endColumn });
  view.revealLineInCenterIfOutsideViewport(lineNumber);
  view.focus();
}
