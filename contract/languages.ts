/**
 * The languages that a submission may be written in, one record each. Code that treats languages differently asks this
 * table.
 */
import { z } from 'zod';

export const languages = ['typescript', 'javascript'] as const;
export const languageSchema = z.enum(languages);
export type Language = z.infer<typeof languageSchema>;

/**
 * How the judge admits and runs a source. A new engine is a new member, and the compiler then names every switch that
 * lacks it.
 */
export type Engine = {
  /** esbuild reprints the source as a module, and an isolate runs it. */
  kind: 'isolate';
  loader: 'ts' | 'js';
  /** If this language parses a source that the chosen one rejects, the error suggests switching. */
  superset?: Language;
};

export interface LanguageRecord {
  name: string;
  /** File endings, in lower case. Starters, solutions and downloads use the first. */
  endings: readonly [string, ...string[]];
  /** The id of Monaco's tokenizer and language service. */
  monacoId: 'typescript' | 'javascript';
  /** The highlight.js grammar for listings outside the editor. */
  grammar: 'typescript';
  /** The Prettier parser that formats a source and counts its lines. */
  parser: 'typescript' | 'babel';
  comments: { line: string; block?: readonly [open: string, close: string] };
  /** Languages of one family count as one for the Fluent distinction. */
  family: string;
  engine: Engine;
}

const slashComments = { line: '//', block: ['/*', '*/'] } as const;

export const languageRecords: Readonly<Record<Language, LanguageRecord>> = {
  typescript: {
    name: 'TypeScript',
    endings: ['.ts', '.mts'],
    monacoId: 'typescript',
    grammar: 'typescript',
    parser: 'typescript',
    comments: slashComments,
    family: 'javascript',
    engine: { kind: 'isolate', loader: 'ts' },
  },
  javascript: {
    name: 'JavaScript',
    endings: ['.js', '.mjs'],
    monacoId: 'javascript',
    grammar: 'typescript',
    parser: 'babel',
    comments: slashComments,
    family: 'javascript',
    engine: { kind: 'isolate', loader: 'js', superset: 'typescript' },
  },
};

/** `fileNameIn('typescript', 'starter')` is `starter.ts`. */
export const fileNameIn = (language: Language, stem: string): string => stem + languageRecords[language].endings[0];

/** Goes by the file's ending, in any case. Undefined if no language has that ending. */
export const findLanguageOfFile = (file: string): Language | undefined =>
  languages.find((language) => languageRecords[language].endings.some((ending) => file.toLowerCase().endsWith(ending)));

/** For our own files, such as solutions: an unknown ending is a bug, so this throws. */
export function languageOfFile(file: string): Language {
  const language = findLanguageOfFile(file);
  if (language === undefined) throw new RangeError(`No language has the ending of ${file}.`);
  return language;
}
