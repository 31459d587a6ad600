/** Every solution in a kata's folder, including those that learners never see. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type EngineChoice, type Language, languageOfFile, languageTraits } from '#contract/language/languages.ts';
import type { Kata } from '../kata-definition/kata.ts';

export interface Program {
  file: string;
  source: string;
  language: Language;
}

/** Only `javascript` programs can also run outside the sandbox, in a test's own process. */
export type EngineKind = EngineChoice['kind'];

export const engineOf = (language: Language): EngineKind => languageTraits[language].engine.kind;

/** Whether the language speaks the program protocol. It then has names of its own, and its verdicts cost seconds. */
export const isFurtherLanguage = (language: Language): boolean => engineOf(language) !== 'javascript';

export const furtherLanguagesOf = ({ languages }: Pick<Kata, 'languages'>): Language[] =>
  languages.filter(isFurtherLanguage);

/** The solutions that one engine runs, sorted by file. */
export function solutionsOf(slug: string, engine: EngineKind = 'javascript'): Program[] {
  const folder = join(import.meta.dirname, '../katas', slug, 'solutions');
  return readdirSync(folder, { withFileTypes: true })
    .flatMap((entry) => (entry.isFile() ? entry.name : []))
    .sort()
    .map((file) => ({ file, source: readFileSync(join(folder, file), 'utf8'), language: languageOfFile(file) }))
    .filter(({ language }) => engineOf(language) === engine);
}
