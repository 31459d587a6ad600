/**
 * What the editor needs to know of a language. TypeScript's support is in the bundle. Any other language brings its own
 * in a script, which only its learners download. Client only.
 */
import { languageTraits, type Language } from '#contract/language/languages.ts';
import type { Formatter } from '../checks/ask-formatter.ts';
import type { FormatOutcome } from '../checks/format-report.ts';
import type { TypeState } from '../checks/type-state.ts';
import { editedAs, monaco, readAs, type Monaco } from './monaco.ts';

export interface LanguageSupport {
  configuration: monaco.languages.LanguageConfiguration;
  tokens: monaco.languages.IMonarchLanguage;
  indentation: { tabSize: number; insertSpaces: boolean };
  afterPaste?(editor: monaco.editor.ICodeEditor): void;
  /** The editor calls this before it creates the solution's model. */
  startChecker(task: CheckerTask): Checker;
}

/** The export of a language's script. It receives Monaco, because an import would bundle a second copy. */
export type SupportFor = (monaco: Monaco) => LanguageSupport;

export interface CheckerTask {
  /** As `EditorOptions` has them. */
  kata: string;
  slug: string;
  language: Language;
  contract: string;
  /** The function whose length the judge limits, if any. */
  counted: string | null;
  formatter: Formatter;
  onState(state: TypeState): void;
}

export interface Checker {
  /** Checks the solution's current text, always in the same model. `onState` gets the result. */
  examine(model: monaco.editor.ITextModel): void;
  /** Present if the checker also formats, instead of a worker. */
  format?: (source: string) => Promise<FormatOutcome>;
  dispose(): void;
}

const supports = new Map<Language, LanguageSupport>();

/** Teaches Monaco a language, unless it knows it already. */
export function addLanguage(language: Language, supportFor: SupportFor): void {
  if (supports.has(language)) return;
  const support = supportFor(monaco);
  supports.set(language, support);
  const { line, block } = languageTraits[language].comments;
  const comments: monaco.languages.CommentRule = { lineComment: line, blockComment: block ? [...block] : null };
  for (const id of [editedAs(language), readAs(language)]) {
    monaco.languages.register({ id });
    monaco.languages.setLanguageConfiguration(id, { ...support.configuration, comments });
    monaco.languages.setMonarchTokensProvider(id, support.tokens);
  }
}

/** Monaco would otherwise guess from the text, and show tabs narrower than the workbench does. */
export const indentAs = (language: Language, model: monaco.editor.ITextModel): void =>
  model.updateOptions({ ...supportOf(language).indentation, indentSize: 'tabSize' });

/** Throws unless `loadEditor` has loaded this language. */
export function supportOf(language: Language): LanguageSupport {
  const support = supports.get(language);
  if (!support) throw new RangeError(`The editor has not loaded ${language}.`);
  return support;
}
