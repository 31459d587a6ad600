/** Checks a Python solution against its contract. Without basedpyright, Ruff still finds syntax errors. Client only. */
import { pythonModuleOf } from '#content/kata-definition/kata.ts';
import type { SyntaxProblem } from '#content/source/format-python.ts';
import type { TypeState } from '../checks/type-state.ts';
import type { CheckerTask } from '../monaco/language-support.ts';
import type { monaco, Monaco } from '../monaco/monaco.ts';
import { openPython, type Diagnostic } from './document.ts';
import { providePythonHelp, rangeOf } from './help.ts';
import { importableModules, refusedImports, requiredNames } from './text.ts';

export interface PythonService {
  /** Checks the model's current text. `onState` gets the result. */
  examine(): void;
  dispose(): void;
}

type Problem = monaco.IRange & { message: string };

/** If basedpyright has said nothing by then, Ruff stands in until it does. */
const startTimeoutMs = 20_000;

export function servePython(monaco: Monaco, model: monaco.editor.ITextModel, task: CheckerTask): PythonService {
  const { slug, language, contract, formatter: ruff, onState } = task;
  const stub = { module: pythonModuleOf(slug), text: contract };
  const importable = importableModules(stub.module, contract);
  const required = requiredNames(contract);
  let state: TypeState = { kind: 'starting' };
  const report = (next: TypeState) => onState((state = next));
  const isCurrent = (version: number) => !model.isDisposed() && version === model.getVersionId();

  /** Adds the refused imports, and returns the number of marks. */
  const mark = (found: readonly Problem[]): number => {
    const refused = refusedImports(model.getValue(), importable).map(({ line, module }) => ({
      ...new monaco.Range(line, 1, line, model.getLineMaxColumn(line)).toJSON(),
      message: `You can’t import ${module} here. You can import ${importable.join(', ')}.`,
    }));
    const others = found.filter(
      ({ startLineNumber }) => !refused.some((one) => one.startLineNumber === startLineNumber),
    );
    const markers = [...refused, ...others].map((problem) => ({ ...problem, severity: monaco.MarkerSeverity.Error }));
    monaco.editor.setModelMarkers(model, 'python', markers);
    return markers.length;
  };

  const showTypes = async (diagnostics: readonly Diagnostic[]) => {
    clearTimeout(startTimer);
    const version = model.getVersionId();
    const symbols = await opened.ask<{ name: string }[]>('textDocument/documentSymbol');
    if (!isCurrent(version) || failed) return;
    const errors = diagnostics.filter(({ severity = 1 }) => severity === 1);
    const problems = mark(errors.map(({ range, message }) => ({ ...rangeOf(range), message })));
    const missing = required.filter((name) => !symbols?.some((symbol) => symbol.name === name));
    report({ kind: 'ready', problems, contract: missing.map((name) => ({ kind: 'missing', name })) });
  };
  const showSyntax = async () => {
    const version = model.getVersionId();
    const errors = await ruff.ask<SyntaxProblem[]>({ kind: 'check', source: model.getValue(), language });
    if (!isCurrent(version) || state.kind === 'ready') return;
    const problems = mark(errors ?? []);
    report(errors ? { kind: 'syntax-only', problems } : { kind: 'unavailable' });
  };
  const fallBack = () => {
    state = { kind: 'unavailable' };
    void showSyntax();
  };

  let failed = false;
  const onFailure = () => {
    failed = true;
    fallBack();
  };
  const open = () => openPython(model, stub, { onDiagnostics: (found) => void showTypes(found), onFailure });
  let opened = open();
  const startTimer = setTimeout(fallBack, startTimeoutMs);
  // Only a new connection prompts a retry, because a device that lacks the memory would fail for ever.
  const retry = () => {
    if (!failed) return;
    opened = open();
    failed = false;
    void opened.sync();
  };
  window.addEventListener('online', retry);

  const help = providePythonHelp(monaco, (method, params) => opened.ask(method, params), {
    modules: importable,
    withheld: required,
  });
  return {
    examine() {
      onState(state);
      void opened.sync();
      if (state.kind === 'syntax-only' || state.kind === 'unavailable') void showSyntax();
    },
    dispose() {
      clearTimeout(startTimer);
      window.removeEventListener('online', retry);
      for (const provider of help) provider.dispose();
      opened.close();
    },
  };
}
