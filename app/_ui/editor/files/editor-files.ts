/** The addresses of the files that ops/build/editor-bundle.ts builds, and which of them each language needs. */
import type { WorldFile } from '#contract/judge/runner.ts';
import type { Language } from '#contract/language/languages.ts';

type WorkerFile = `${'editor' | 'typescript' | 'prettier' | 'ruff' | 'pyright'}.worker.js`;
type Script = `${'bundle' | 'python' | 'go'}.js`;
type RunnerFile = 'frame.html' | 'runner.js' | WorldFile;
export type EditorFile = Script | 'bundle.css' | 'codicon.ttf' | 'ruff_wasm_bg.wasm' | WorkerFile | RunnerFile;

interface LanguageFiles {
  /** Exports the language's `supportFor`, unless the bundle holds it: see language-support.ts. */
  script?: Script;
  /** Absent if the server checks and formats the language. */
  workers?: {
    checker: WorkerFile;
    /** The worker that formats and counts lines, and the files that it fetches. */
    formatter: readonly [WorkerFile, ...EditorFile[]];
  };
}

const typescript: LanguageFiles = { workers: { checker: 'typescript.worker.js', formatter: ['prettier.worker.js'] } };

export const filesOf: Readonly<Record<Language, LanguageFiles>> = {
  typescript,
  javascript: typescript,
  python: {
    script: 'python.js',
    workers: { checker: 'pyright.worker.js', formatter: ['ruff.worker.js', 'ruff_wasm_bg.wasm'] },
  },
  go: { script: 'go.js' },
};

/** Maps each name to one with a hash of the content. Empty in development, where files keep their names. */
const hashedNames = JSON.parse(process.env.NEXT_PUBLIC_EDITOR_FILES ?? '{}') as Partial<Record<EditorFile, string>>;

export const addressOf = (file: EditorFile): string => `/_next/static/editor/${hashedNames[file] ?? file}`;

export const createWorker = (file: WorkerFile, name: string): Worker =>
  new Worker(addressOf(file), { type: 'module', name });
