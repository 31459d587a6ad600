/** What the TypeScript service is told about a kata, and which of its errors the editor shows. Needs no browser. */
import type { Language } from '#contract/language/languages.ts';
import { sandboxGlobals, sandboxLibraries } from '#contract/language/sandbox-globals.ts';
import {
  checkPath,
  checkText,
  contractPath,
  exportedNames,
  globalsPath,
  readContractProblems,
  solutionPath,
  type ContractProblem,
} from '../checks/contract.ts';
import type { typescript } from '../monaco/monaco.ts';
import { isJavaScriptMistake, type CheckerError } from './javascript-mistakes.ts';

export interface CheckedKata {
  slug: string;
  language: Language;
  /** The text of its api.d.ts. */
  contract: string;
}

// Members of TypeScript's enums, which only Monaco's browser code exports.
const esNext = 99;
const nodeResolution = 2;
const errorCategory = 1;

export const compilerOptionsFor = (language: Language): typescript.CompilerOptions => ({
  target: esNext,
  module: esNext,
  moduleResolution: nodeResolution,
  lib: sandboxLibraries,
  strict: language === 'typescript',
  noEmit: true,
  allowJs: true,
  checkJs: true,
  skipLibCheck: true,
});

/** The files that lie beside the solution. */
export const filesFor = ({ slug, language, contract }: CheckedKata) => [
  { content: contract, filePath: contractPath(language, slug) },
  { content: sandboxGlobals, filePath: globalsPath(language) },
  { content: checkText(slug, exportedNames(contract)), filePath: checkPath(language) },
];

/** Asks about the worker's current solution, whose text is `source`. Rejects if the worker cannot answer. */
export async function diagnose(
  worker: typescript.TypeScriptWorker,
  { slug, language, contract }: CheckedKata,
  source: string,
): Promise<{ errors: CheckerError[]; contract: ContractProblem[] }> {
  const [syntactic, semantic, inCheck] = await Promise.all([
    worker.getSyntacticDiagnostics(solutionPath(language)).then(errorsAmong),
    worker.getSemanticDiagnostics(solutionPath(language)).then(errorsAmong),
    worker.getSemanticDiagnostics(checkPath(language)).then(errorsAmong),
  ]);
  const names = exportedNames(contract);
  const lineAt = (offset: number) => checkText(slug, names).slice(0, offset).split('\n').length - 1;
  const found = inCheck.map(({ code, start, message }) => ({ code, line: lineAt(start), message }));
  const exports = readContractProblems(names, found);
  if (language === 'typescript') return { errors: [...syntactic, ...semantic], contract: exports };
  return {
    errors: [...syntactic, ...semantic.filter((error) => isJavaScriptMistake(error, source, contract))],
    contract: exports.filter(({ kind }) => kind === 'missing'),
  };
}

const errorsAmong = (diagnostics: typescript.Diagnostic[]): CheckerError[] =>
  diagnostics
    .filter(({ category }) => category === errorCategory)
    .map(({ code, start = 0, length, messageText }) => ({
      code,
      start,
      end: start + (length || 1),
      message: linesOf(messageText).join('\n'),
    }));

/** A message, with its reasons indented below it. */
function linesOf(message: typescript.Diagnostic['messageText']): string[] {
  if (typeof message === 'string') return [message];
  const reasons = (message.next ?? []).flatMap(linesOf);
  return [message.messageText, ...reasons.map((line) => `  ${line}`)];
}
