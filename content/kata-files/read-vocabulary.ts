/** Reads the tables that reword a kata for a family of languages, such as python.json. Server only. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import type { Vocabulary, Wording } from '#contract/language/vocabulary.ts';

const entries = z.record(z.string().min(1), z.string()).default({});

const tableSchema = z.strictObject({
  /** A folder in content/families, whose table this one adds to. */
  extends: z.string().optional(),
  /** The contract's names. They apply everywhere. */
  names: entries,
  /** Phrases of the prompt and the hints that a name alone cannot mend. */
  texts: entries,
  /** The same, for the judge's sentences and the rules' texts. */
  verdicts: entries,
  /** Words that the viewer shows, other than names. */
  viewer: entries,
});
type Table = z.infer<typeof tableSchema>;

/** `protocol` stands for any program that speaks docs/reference/protocol.md. */
type Dialect = Language | 'protocol';

/** `folder` is a kata's. The table is empty if the family has none, as JavaScript's has not. */
export function readTable(folder: string, language: Dialect): Table {
  const family = language === 'protocol' ? language : languageTraits[language].family;
  const file = join(/* turbopackIgnore: true */ folder, 'words', `${family}.json`);
  return tableSchema.parse(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {});
}

/** Adds the kata's own table to its family's, and both to the one in content/words, which all katas share. */
export function readVocabulary(folder: string, language: Dialect, use: 'texts' | 'verdicts' | 'viewer'): Vocabulary {
  const content = join(folder, '..', '..');
  const own = readTable(folder, language);
  const family = own.extends === undefined ? [] : [readTable(join(content, 'families', own.extends), language)];
  const tables = [readTable(content, language), ...family, own];
  return Object.fromEntries(tables.flatMap((table) => Object.entries({ ...table.names, ...table[use] })));
}

/** Undefined for a language that needs no rewording. */
export function readWording(folder: string, language: Dialect): Wording | undefined {
  const sentences = readVocabulary(folder, language, 'verdicts');
  if (Object.keys(sentences).length === 0) return undefined;
  return { sentences, spelling: readVocabulary(folder, language, 'viewer') };
}
