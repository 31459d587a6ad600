/** Gives a kata's contract to the editor's TypeScript service, and asks it about a solution. Client only. */
import { sandboxGlobals } from '#contract/language/sandbox-globals.ts';
import type { Language } from '#contract/language/languages.ts';
import {
  checkPath,
  checkText,
  contractPath,
  exportedNames,
  globalsPath,
  readContractProblems,
  type Diagnostic,
} from '../checks/contract.ts';
import type { TypeState } from '../checks/type-state.ts';
import type { Checker, CheckerTask } from '../monaco/language-support.ts';
import { editedAs, monaco, typescript, type ServedId } from '../monaco/monaco.ts';

interface KataContract {
  slug: string;
  /** The text of its api.d.ts. */
  api: string;
}

const shared = {
  target: typescript.ScriptTarget.ESNext,
  module: typescript.ModuleKind.ESNext,
  moduleResolution: typescript.ModuleResolutionKind.NodeJs,
  // Use the full file name: the worker cannot infer a file type from 'es2024', and with allowJs treats it as
  // JavaScript.
  lib: ['lib.es2024.d.ts'],
  strict: true,
  noEmit: true,
  allowJs: true,
  skipLibCheck: true,
};

interface Service {
  defaults: typescript.LanguageServiceDefaults;
  compilerOptions: typescript.CompilerOptions;
  getWorker: typeof typescript.getTypeScriptWorker;
}

const services: Readonly<Record<ServedId, Service>> = {
  typescript: {
    defaults: typescript.typescriptDefaults,
    compilerOptions: shared,
    getWorker: typescript.getTypeScriptWorker,
  },
  javascript: {
    defaults: typescript.javascriptDefaults,
    // JSDoc types are optional in JavaScript: a missing annotation is fine, but a wrong type is an error.
    compilerOptions: { ...shared, checkJs: true, noImplicitAny: false },
    getWorker: typescript.getJavaScriptWorker,
  },
};

const serviceOf = (language: Language): Service => services[editedAs(language) as ServedId];

/** Monaco checks a model as soon as it exists, so the service must get the contract before that. */
export function checkTypeScript({ slug, language, contract, onState }: CheckerTask): Checker {
  const kata = { slug, api: contract };
  teachContract(language, kata);
  return {
    examine(model) {
      const version = model.getVersionId();
      void examine(language, model.uri, kata)
        .catch((): TypeState => ({ kind: 'unavailable' }))
        .then((state) => !model.isDisposed() && version === model.getVersionId() && onState(state));
    },
    // The service lives as long as the page.
    dispose() {},
  };
}

function teachContract(language: Language, { slug, api }: KataContract): void {
  const { defaults, compilerOptions } = serviceOf(language);
  defaults.setCompilerOptions(compilerOptions);
  defaults.setEagerModelSync(true);
  // Monaco opens the contract as a model if an error points into it. The service would then prefer that text, whose
  // comments an attempt from memory must not get.
  const opened = monaco.editor.getModel(monaco.Uri.parse(contractPath(language, slug)));
  if (opened && opened.getValue() !== api) opened.dispose();
  defaults.setExtraLibs([
    { content: api, filePath: contractPath(language, slug) },
    { content: sandboxGlobals, filePath: globalsPath(language) },
    { content: checkText(slug, exportedNames(api)), filePath: checkPath(language) },
  ]);
}

/** Asks the worker to check the current solution. Rejects if the worker cannot answer. */
async function examine(language: Language, uri: monaco.Uri, { slug, api }: KataContract): Promise<TypeState> {
  const workerOf = await serviceOf(language).getWorker();
  const worker = await workerOf(uri);
  const path = uri.toString();
  const [syntactic, semantic, contract] = await Promise.all([
    worker.getSyntacticDiagnostics(path),
    worker.getSemanticDiagnostics(path),
    worker.getSemanticDiagnostics(checkPath(language)),
  ]);
  const problems = [...syntactic, ...semantic].filter(({ category }) => category === errorCategory).length;
  const names = exportedNames(api);
  const lines = lineStarts(checkText(slug, names));
  const found = contract.map(({ code, start, messageText }): Diagnostic => {
    const message = typeof messageText === 'string' ? messageText : messageText.messageText;
    return { code, line: lineAt(lines, start ?? 0), message };
  });
  return { kind: 'ready', problems, contract: readContractProblems(names, found) };
}

/** ts.DiagnosticCategory.Error */
const errorCategory = 1;

const lineStarts = (text: string): number[] => [0, ...[...text.matchAll(/\n/g)].map(({ index }) => index + 1)];
const lineAt = (starts: readonly number[], offset: number): number => starts.findLastIndex((start) => start <= offset);
