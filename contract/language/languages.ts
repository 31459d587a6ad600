/**
 * The languages that a submission may be written in, one row each. Code that treats languages differently asks this
 * table.
 */
import { z } from 'zod';

export const languages = ['typescript', 'javascript', 'python', 'go'] as const;
// Marked pure, so that the editor's files can read this table without carrying zod.
export const languageSchema = /* @__PURE__ */ z.enum(languages);
export type Language = z.infer<typeof languageSchema>;

/** Names the judge's `Engine` that admits and runs a source, with its options. */
export type EngineChoice =
  | {
      kind: 'javascript';
      loader: 'ts' | 'js';
      /** If this language parses a source that the chosen one rejects, the error suggests switching. */
      superset?: Language;
    }
  | { kind: 'python' }
  | { kind: 'go' };

export interface LanguageTraits {
  name: string;
  /** File endings, in lower case. Starters, solutions and downloads use the first. */
  endings: readonly [string, ...string[]];
  /** The id of Monaco's tokenizer and language service. */
  monacoId: 'typescript' | 'javascript' | 'python' | 'go';
  /** The highlight.js grammar for listings outside the editor. */
  grammar: 'typescript' | 'python' | 'go';
  /** What formats a source and counts its lines: one of Prettier's parsers, Ruff or gofmt. */
  parser: 'typescript' | 'babel' | 'ruff' | 'gofmt';
  /** The file in a kata's folder that holds its contract. */
  contract: 'api.d.ts' | 'api.pyi' | 'api.go';
  comments: { line: string; block?: readonly [open: string, close: string] };
  /** Languages of one family count as one for the Fluent distinction. */
  family: string;
  engine: EngineChoice;
  /** Set if it needs a toolchain, which an operator adds to a worker. */
  optional?: true;
}

const slashComments = { line: '//', block: ['/*', '*/'] } as const;

export const languageTraits: Readonly<Record<Language, LanguageTraits>> = {
  typescript: {
    name: 'TypeScript',
    endings: ['.ts', '.mts'],
    monacoId: 'typescript',
    grammar: 'typescript',
    parser: 'typescript',
    contract: 'api.d.ts',
    comments: slashComments,
    family: 'javascript',
    engine: { kind: 'javascript', loader: 'ts' },
  },
  javascript: {
    name: 'JavaScript',
    endings: ['.js', '.mjs'],
    monacoId: 'javascript',
    grammar: 'typescript',
    parser: 'babel',
    contract: 'api.d.ts',
    comments: slashComments,
    family: 'javascript',
    engine: { kind: 'javascript', loader: 'js', superset: 'typescript' },
  },
  python: {
    name: 'Python',
    endings: ['.py'],
    monacoId: 'python',
    grammar: 'python',
    parser: 'ruff',
    contract: 'api.pyi',
    comments: { line: '#' },
    family: 'python',
    engine: { kind: 'python' },
  },
  go: {
    name: 'Go',
    endings: ['.go'],
    monacoId: 'go',
    grammar: 'go',
    parser: 'gofmt',
    contract: 'api.go',
    comments: slashComments,
    family: 'go',
    engine: { kind: 'go' },
    optional: true,
  },
};

/** Those that a site offers only once an operator has added them. */
export const optionalLanguages: readonly Language[] = languages.filter((one) => languageTraits[one].optional);

/** `fileNameIn('typescript', 'starter')` is `starter.ts`. */
export const fileNameIn = (language: Language, stem: string): string => stem + languageTraits[language].endings[0];

/** Goes by the file's ending, in any case. Undefined if no language has that ending. */
export const findLanguageOfFile = (file: string): Language | undefined =>
  languages.find((language) => languageTraits[language].endings.some((ending) => file.toLowerCase().endsWith(ending)));

/** For our own files, such as solutions: an unknown ending is a bug, so this throws. */
export function languageOfFile(file: string): Language {
  const language = findLanguageOfFile(file);
  if (language === undefined) throw new RangeError(`No language has the ending of ${file}.`);
  return language;
}
