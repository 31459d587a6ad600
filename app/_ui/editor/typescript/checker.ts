/** Gives a kata's contract to the editor's TypeScript service, and marks what it finds in a solution. Client only. */
import { contractPath } from '../checks/contract.ts';
import type { Checker, CheckerTask } from '../monaco/language-support.ts';
import { editedAs, monaco, typescript, type ServedId } from '../monaco/monaco.ts';
import { compilerOptionsFor, diagnose, filesFor, type CheckedKata } from './diagnose.ts';
import type { CheckerError } from './javascript-mistakes.ts';

const services = {
  typescript: { defaults: typescript.typescriptDefaults, getWorker: typescript.getTypeScriptWorker },
  javascript: { defaults: typescript.javascriptDefaults, getWorker: typescript.getJavaScriptWorker },
};

/** Monaco asks the service about a model as soon as it exists, so the service must get the contract before that. */
export function checkTypeScript(task: CheckerTask): Checker {
  const { defaults, getWorker } = services[editedAs(task.language) as ServedId];
  teachContract(defaults, task);
  const examine = async (model: monaco.editor.ITextModel) => {
    const version = model.getVersionId();
    const found = await getWorker()
      .then((workerOf) => workerOf(model.uri))
      .then((worker) => diagnose(worker, task, model.getValue()))
      .catch(() => null);
    if (model.isDisposed() || version !== model.getVersionId()) return;
    const markers = (found?.errors ?? []).map((error) => markerOf(error, model));
    monaco.editor.setModelMarkers(model, 'checker', markers);
    task.onState(
      found ? { kind: 'ready', problems: markers.length, contract: found.contract } : { kind: 'unavailable' },
    );
  };
  return {
    examine: (model) => void examine(model),
    // The service lives as long as the page.
    dispose() {},
  };
}

function teachContract(defaults: typescript.LanguageServiceDefaults, kata: CheckedKata): void {
  defaults.setCompilerOptions(compilerOptionsFor(kata.language));
  // Monaco's own marks would differ from those that the status counts. It still greys out unused names.
  defaults.setDiagnosticsOptions({ noSyntaxValidation: true, noSemanticValidation: true });
  defaults.setEagerModelSync(true);
  // Monaco opens the contract as a model to show a definition. The service would then prefer that text, whose comments
  // an attempt from memory must not get.
  const opened = monaco.editor.getModel(monaco.Uri.parse(contractPath(kata.language, kata.slug)));
  if (opened && opened.getValue() !== kata.contract) opened.dispose();
  defaults.setExtraLibs(filesFor(kata));
}

const markerOf = ({ code, start, end, message }: CheckerError, model: monaco.editor.ITextModel) => ({
  ...monaco.Range.fromPositions(model.getPositionAt(start), model.getPositionAt(end)).toJSON(),
  severity: monaco.MarkerSeverity.Error,
  // Monaco finds quick fixes by the code.
  code: String(code),
  message,
});
