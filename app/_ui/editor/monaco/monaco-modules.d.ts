/** The package ships these modules without types. */
declare module 'monaco-editor/languages/definitions/typescript/typescript.js' {
  import type { languages } from 'monaco-editor/editor/editor.api.js';
  export const conf: languages.LanguageConfiguration;
  export const language: languages.IMonarchLanguage;
}

declare module 'monaco-editor/languages/definitions/python/python.js' {
  export { conf, language } from 'monaco-editor/languages/definitions/typescript/typescript.js';
}

declare module 'monaco-editor/languages/definitions/go/go.js' {
  export { conf, language } from 'monaco-editor/languages/definitions/typescript/typescript.js';
}

declare module 'monaco-editor/editor/browser/config/tabFocus.js' {
  import type { IEvent } from 'monaco-editor/editor/editor.api.js';
  /** Whether Tab moves the focus, in every editor of the page. */
  export const TabFocus: {
    readonly onDidChangeTabFocus: IEvent<boolean>;
    getTabFocusMode(): boolean;
    setTabFocusMode(on: boolean): void;
  };
}

declare module 'monaco-editor/languages/features/typescript/tsWorker.js' {
  import type { TypeScriptWorker as Service } from 'monaco-editor/languages/features/typescript/register.js';
  export const TypeScriptWorker: new (
    host: { getMirrorModels(): [] },
    settings: { compilerOptions: object; extraLibs: object },
  ) => Service & { updateExtraLibs(files: Record<string, { content: string; version: number }>): Promise<void> };
}

/** esbuild copies the file, and gives its address. */
declare module '*/ruff_wasm_bg.wasm' {
  const address: string;
  export default address;
}
