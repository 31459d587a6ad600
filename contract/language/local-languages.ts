/**
 * The languages that only a learner's own machine judges, for katas in folders. The site has no engine for them, so they
 * earn nothing there.
 */
import { type Language, languages, languageTraits } from './languages.ts';

export const localLanguages = ['java', 'rust'] as const;
export type LocalLanguage = (typeof localLanguages)[number];

/** Those of `kata start`. */
export const terminalLanguages = [...languages, ...localLanguages] as const;
export type TerminalLanguage = Language | LocalLanguage;

export const isLocalLanguage = (language: string): language is LocalLanguage =>
  localLanguages.some((one) => one === language);

interface LocalTraits {
  name: string;
  /** The learner's file within a working folder. Its driver reports the lines of this file only. */
  solution: string;
  /** One sentence on the collections whose order changes from run to run. */
  aboutOrder: string;
}

export const localTraits: Readonly<Record<LocalLanguage, LocalTraits>> = {
  java: {
    name: 'Java',
    solution: 'Node.java',
    aboutOrder:
      'Set.of, Set.copyOf, Map.of and Map.copyOf have another order in each run, so loop over a List, a TreeSet or a TreeMap.',
  },
  rust: {
    name: 'Rust',
    solution: 'src/solution.rs',
    aboutOrder: 'A HashMap or a HashSet has another order in each run, so use a BTreeMap or a BTreeSet.',
  },
};

/** Takes the output of `java --list-modules`. */
export const isRecentJdk = (modules: string): boolean => Number(/^jdk\.compiler@(\d+)/m.exec(modules)?.[1]) >= 17;

/** Takes the output of `cargo --version`. */
export const isRecentCargo = (version: string): boolean => Number(/^cargo 1\.(\d+)/.exec(version)?.[1]) >= 78;

export const languageName = (language: TerminalLanguage): string =>
  (isLocalLanguage(language) ? localTraits[language] : languageTraits[language]).name;
