/** The addresses of the files that ops/editor-bundle.ts builds. */

export type EditorFile =
  | 'bundle.js'
  | 'bundle.css'
  | 'codicon.ttf'
  | 'ruff_wasm_bg.wasm'
  | `${'editor' | 'typescript' | 'prettier' | 'ruff' | 'pyright'}.worker.js`;

/** Maps each name to one with a hash of the content. Empty in development, where files keep their names. */
const hashedNames = JSON.parse(process.env.NEXT_PUBLIC_EDITOR_FILES ?? '{}') as Partial<Record<EditorFile, string>>;

export const addressOf = (file: EditorFile): string => `/_next/static/editor/${hashedNames[file] ?? file}`;

export const createWorker = (file: EditorFile & `${string}.worker.js`, name: string): Worker =>
  new Worker(addressOf(file), { type: 'module', name });
