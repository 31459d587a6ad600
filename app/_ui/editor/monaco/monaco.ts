/**
 * Sets up Monaco from its package: the editor's core, the contributions that a kata needs, the TypeScript service and
 * the workers. Client only. It loads lazily, so the page is readable before these 4 MB arrive.
 */
import * as monaco from 'monaco-editor/editor/editor.api.js';
// These two have no entry under features.
import 'monaco-editor/editor/contrib/gotoSymbol/browser/goToCommands.js';
import 'monaco-editor/editor/contrib/suggest/browser/suggestController.js';
import 'monaco-editor/features/bracketMatching/register.js';
import 'monaco-editor/features/caretOperations/register.js';
import 'monaco-editor/features/clipboard/register.js';
import 'monaco-editor/features/codeAction/register.js';
import 'monaco-editor/features/codeEditor/register.js';
import 'monaco-editor/features/codicon/register.js';
import 'monaco-editor/features/comment/register.js';
import 'monaco-editor/features/contextmenu/register.js';
import 'monaco-editor/features/cursorUndo/register.js';
import 'monaco-editor/features/find/register.js';
import 'monaco-editor/features/folding/register.js';
import 'monaco-editor/features/format/register.js';
import 'monaco-editor/features/gotoError/register.js';
import 'monaco-editor/features/gotoLine/register.js';
import 'monaco-editor/features/gotoSymbol/register.js';
import 'monaco-editor/features/hover/register.js';
import 'monaco-editor/features/indentation/register.js';
import 'monaco-editor/features/linesOperations/register.js';
import 'monaco-editor/features/multicursor/register.js';
import 'monaco-editor/features/parameterHints/register.js';
import 'monaco-editor/features/quickCommand/register.js';
import 'monaco-editor/features/quickOutline/register.js';
import 'monaco-editor/features/readOnlyMessage/register.js';
import 'monaco-editor/features/referenceSearch/register.js';
import 'monaco-editor/features/rename/register.js';
import 'monaco-editor/features/smartSelect/register.js';
import 'monaco-editor/features/snippet/register.js';
import 'monaco-editor/features/stickyScroll/register.js';
import 'monaco-editor/features/toggleTabFocusMode/register.js';
import 'monaco-editor/features/unicodeHighlighter/register.js';
import 'monaco-editor/features/wordHighlighter/register.js';
import 'monaco-editor/features/wordOperations/register.js';
import 'monaco-editor/features/wordPartOperations/register.js';
import * as typescript from 'monaco-editor/languages/features/typescript/register.js';
import { languageTraits, type Language, type LanguageTraits } from '#contract/language/languages.ts';
import { createWorker } from '../files/editor-files.ts';
import { startWorker } from '../files/start-worker.ts';

export type Monaco = typeof monaco;
export type MonacoId = LanguageTraits['monacoId'];
/** The languages that Monaco's TypeScript service checks. */
export type ServedId = Extract<MonacoId, 'typescript' | 'javascript'>;

const typescriptWorker = (name: string) => createWorker('typescript.worker.js', name);
const editorWorker = () => createWorker('editor.worker.js', 'editor');

/**
 * Monaco labels a language service's worker with the language's id. Any other label asks for the editor's own worker.
 */
const serviceWorkers: Readonly<Record<ServedId, (name: string) => Worker>> = {
  typescript: typescriptWorker,
  javascript: typescriptWorker,
};
const hasService = (label: string): label is ServedId => Object.hasOwn(serviceWorkers, label);

self.MonacoEnvironment = {
  getWorker: (_moduleId, label) =>
    startWorker(() => (hasService(label) ? serviceWorkers[label](label) : editorWorker())),
};

/** The Monaco language for a source that the learner edits. */
export const editedAs = (language: Language): MonacoId => languageTraits[language].monacoId;

/**
 * The Monaco language for a read-only source: the same colours, but no language service. Checking such a source is
 * wasted work, and some sources crash the service (a quarter of a million prefix operators overflow TypeScript's
 * stack).
 */
export const readAs = (language: Language): string => `${editedAs(language)}-to-read`;

export { monaco, typescript };
