/** Loads the editor's bundle, its styles and a language's script, once per page. Client only. */
import type { Language } from '#contract/language/languages.ts';
import type * as bundle from './bundle.ts';
import { addressOf, filesOf, type EditorFile } from './files/editor-files.ts';
import type { SupportFor } from './monaco/language-support.ts';

type Bundle = typeof bundle;

/** Shares one result among all callers. After a failure, the next call tries again. */
function untilLoaded<Result>(load: (tries: number) => Promise<Result>): () => Promise<Result> {
  let loading: Promise<Result> | null = null;
  let tries = 0;
  return () =>
    (loading ??= load(tries++).catch((error: unknown) => {
      loading = null;
      throw error;
    }));
}

// A browser remembers that a module failed to load. With a new fragment, it asks again for the same file.
const scriptLoader = <Exports>(file: EditorFile) =>
  untilLoaded(
    (tries): Promise<Exports> => import(/* turbopackIgnore: true */ addressOf(file) + (tries ? `#${tries}` : '')),
  );

const loadBundle = scriptLoader<Bundle>('bundle.js');

const loadStyles = untilLoaded(
  () =>
    new Promise((resolve, reject) => {
      const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: addressOf('bundle.css') });
      link.onload = resolve;
      link.onerror = () => {
        link.remove();
        reject(new Error(`Could not load ${link.href}.`));
      };
      document.head.append(link);
    }),
);

const languageLoaders: Partial<Record<Language, () => Promise<{ supportFor: SupportFor }>>> = {};
const added = new Set<Language>();

/** Whether the editor, once it has loaded, can show this language. */
export const knowsLanguage = (language: Language): boolean => !filesOf[language].script || added.has(language);

/** A language's script arrives alongside the bundle. `language` is null for prose. */
export async function loadEditor(language: Language | null): Promise<Bundle> {
  const file = language && filesOf[language].script;
  const loadLanguage = language && file && (languageLoaders[language] ??= scriptLoader(file));
  const [editor, script] = await Promise.all([loadBundle(), loadLanguage?.(), loadStyles()]);
  if (language && script) {
    editor.addLanguage(language, script.supportFor);
    added.add(language);
  }
  return editor;
}
