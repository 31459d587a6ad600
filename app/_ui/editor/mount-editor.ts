/**
 * One Monaco editor with a model per language, behind the small interface that a workbench needs. Client only; loaded
 * lazily by code-editor.tsx.
 */
import type { Language } from '../../../contract/languages.ts';
import { openRuff } from './ask-ruff.ts';
import { solutionPath } from './contract.ts';
import type { FormatReport } from './format-report.ts';
import { provideFormatter } from './formatter.ts';
import { examine, teachContract, type KataContract } from './language-service.ts';
import { compareLines } from './line-difference.ts';
import { editedAs, monaco } from './monaco.ts';
import { appearance, chosenAppearance, followTheme } from './appearance.ts';
import { refusePaste } from './no-paste.ts';
import { servePython, type PythonService } from './python-service.ts';
import { indentPastesWithSpaces } from './python-syntax.ts';
import { revealLine } from './reveal-line.ts';
import type { EditorSettings } from './settings.ts';
import { watchTab, type TabState } from './tab-key.ts';
import { takeText } from './take-text.ts';
import type { TypeState } from './type-state.ts';
import { keepTypedLines } from './typed-lines.ts';
import { startVim, type VimOptions } from './vim.ts';

/** A verdict's remark on a source line, shown alongside the language service's markers. */
export interface LineRemark {
  /** From 1. */
  line: number;
  column?: number;
  message: string;
}

export interface EditorListeners {
  onChange(language: Language, source: string): void;
  onCursor(line: number, column: number): void;
  onTab(state: TabState): void;
  onTypes(state: TypeState): void;
  onFormat(report: FormatReport): void;
  /** The learner tried to paste or drop text while pasting is off. */
  onPasteRefused(): void;
}

export interface EditorHandle {
  show(language: Language): void;
  source(language: Language): string;
  /** Replaces the whole source in one undo step. */
  replace(language: Language, source: string): void;
  /** Shows a source that was saved elsewhere. Ctrl Z does not undo this. */
  take(language: Language, source: string): void;
  undo(): void;
  /** Formats the source in one undo step, and tells `onFormat` how it went. */
  format(): void;
  configure(settings: EditorSettings): void;
  startVim(options: VimOptions): void;
  stopVim(): void;
  /** Makes the editor read-only, or editable again. */
  lock(locked: boolean): void;
  /** Selects a line and scrolls to it. */
  reveal(line: number, column?: number): void;
  remark(language: Language, remarks: readonly LineRemark[]): void;
  clearRemarks(): void;
  focus(): void;
  dispose(): void;
}

export interface EditorOptions extends EditorListeners {
  contract: KataContract;
  languages: readonly Language[];
  language: Language;
  sources: Record<Language, string>;
  /** In an attempt from memory, the learner must type everything. */
  pasteOff: boolean;
  /** The function whose length the judge limits, if any. */
  counted: string | null;
  settings: EditorSettings;
}

const remarksOwner = 'verdict';

/** Turns off dropping, dragging and middle-click pasting. */
const typedOnly = { dragAndDrop: false, dropIntoEditor: { enabled: false }, selectionClipboard: false };

/** How long after the last keystroke the editor queries the language service. */
const pauseMs = 300;

/** Creates the editor in `container`, without changing the container's size. */
export function mountEditor(container: HTMLElement, options: EditorOptions): EditorHandle {
  teachContract(options.contract);
  const stopTheme = followTheme();
  const models = new Map<Language, monaco.editor.ITextModel>();
  // Models are created on first use, so an unused language starts no language service.
  const modelOf = (language: Language) => models.get(language) ?? makeModel(language);
  const makeModel = (language: Language) => {
    const uri = monaco.Uri.parse(solutionPath(language));
    monaco.editor.getModel(uri)?.dispose();
    const model = monaco.editor.createModel(options.sources[language], editedAs(language), uri);
    model.updateOptions({ tabSize: language === 'python' ? 4 : 2, indentSize: 'tabSize', insertSpaces: true });
    model.onDidChangeContent(() => taking || changed(language));
    models.set(language, model);
    return model;
  };
  const changed = (language: Language) => {
    options.onChange(language, modelOf(language).getValue());
    askTypesSoon();
  };
  /** True while `takeText` steps through intermediate texts, which must be neither shown nor saved. */
  let taking = false;
  let shown = options.language;
  const editor = monaco.editor.create(container, {
    ...appearance(),
    ...chosenAppearance(options.settings),
    ariaLabel: 'Your solution',
    model: modelOf(shown),
    ...(options.pasteOff && typedOnly),
  });
  keepTypedLines(editor);
  indentPastesWithSpaces(editor);
  const allowPaste = options.pasteOff ? refusePaste(container, editor, options.onPasteRefused) : () => {};
  const ruff = openRuff();
  const formatter = provideFormatter(options.counted, ruff, options.onFormat);
  let formatting = false;
  let endVim: (() => void) | null = null;
  const stopVim = () => {
    endVim?.();
    endVim = null;
  };
  const views = new Map<Language, monaco.editor.ICodeEditorViewState | null>();

  let disposed = false;
  let pause: ReturnType<typeof setTimeout> | undefined;
  // Started on first use, so only a learner who writes Python downloads it.
  let python: PythonService | undefined;
  const tellPython = (state: TypeState) => {
    if (!disposed && shown === 'python') options.onTypes({ ...state, checker: 'Python' });
  };
  const askTypes = async () => {
    if (shown === 'python')
      return (python ??= servePython(modelOf(shown), options.contract, ruff, tellPython)).examine();
    const [language, version] = [shown, modelOf(shown).getVersionId()];
    const stale = () => disposed || language !== shown || version !== modelOf(shown).getVersionId();
    const state = await examine(language, options.contract).catch((): TypeState => ({ kind: 'unavailable' }));
    if (!stale()) options.onTypes(state);
  };
  const askTypesSoon = () => {
    clearTimeout(pause);
    pause = setTimeout(() => void askTypes(), pauseMs);
  };

  editor.onDidChangeCursorPosition(({ position }) => options.onCursor(position.lineNumber, position.column));
  const tabFocus = watchTab(editor, options.onTab);
  void askTypes();

  return {
    show(language) {
      if (language === shown) return;
      views.set(shown, editor.saveViewState());
      shown = language;
      editor.setModel(modelOf(language));
      editor.restoreViewState(views.get(language) ?? null);
      const position = editor.getPosition();
      options.onCursor(position?.lineNumber ?? 1, position?.column ?? 1);
      options.onTypes({ kind: 'starting' });
      void askTypes();
    },
    source: (language) => models.get(language)?.getValue() ?? options.sources[language],
    replace(language, source) {
      const model = modelOf(language);
      model.pushStackElement();
      model.pushEditOperations([], [{ range: model.getFullModelRange(), text: source }], () => null);
      model.pushStackElement();
    },
    take(language, source) {
      const [view, caret, before] = [editor.saveViewState(), editor.getPosition(), modelOf(shown).getValue()];
      taking = true;
      try {
        takeText(modelOf(language), source);
      } finally {
        taking = false;
      }
      editor.restoreViewState(view);
      // The caret stays with its line, which the other tab may have moved.
      const line = caret && compareLines(before, modelOf(shown).getValue()).lineNow(caret.lineNumber);
      if (line && line !== caret.lineNumber) editor.setPosition(caret.with(line));
      changed(language);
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
        onPasteRefused: options.pasteOff ? options.onPasteRefused : null,
        isRewriting: () => taking || formatting,
      });
    },
    stopVim,
    reveal: (line, column) => revealLine(editor, modelOf(shown), line, column),
    remark(language, remarks) {
      const model = modelOf(language);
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
      formatter.dispose();
      python?.dispose();
      ruff.stop();
      allowPaste();
      tabFocus.dispose();
      editor.dispose();
      for (const model of models.values()) model.dispose();
    },
  };
}
