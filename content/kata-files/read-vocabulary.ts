/** Reads the tables that reword a kata for a family of languages, such as python.json. Server only. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { z } from 'zod';
import type { Description } from '#contract/folder/description.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { isLocalLanguage, type TerminalLanguage } from '#contract/language/local-languages.ts';
import type { Vocabulary, Wording } from '#contract/language/vocabulary.ts';
import { type Family, methodNamesIn, namesIn } from '../families/folder/contracts/names.ts';
import { findDescription } from './find-description.ts';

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
export type Dialect = TerminalLanguage | 'protocol';
type Use = 'texts' | 'verdicts' | 'viewer';

/** `folder` is a kata's. The table is empty if the family has none, as JavaScript's has not. */
export function readTable(folder: string, language: Dialect): Table {
  const family = language === 'protocol' || isLocalLanguage(language) ? language : languageTraits[language].family;
  const file = join(/* turbopackIgnore: true */ folder, 'words', `${family}.json`);
  return tableSchema.parse(existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {});
}

/** Adds the kata's own table to its family's, and both to the one in content/words, which all katas share. */
export function readVocabulary(folder: string, language: Dialect, use: Use): Vocabulary {
  const content = join(folder, '..', '..');
  const description = findDescription(basename(folder));
  if (description) return readFolderVocabulary(description, language, use, content);
  const own = readTable(folder, language);
  const family = own.extends === undefined ? [] : [readTable(join(content, 'families', own.extends), language)];
  const tables = [readTable(content, language), ...family, own];
  return Object.fromEntries(tables.flatMap((table) => Object.entries({ ...table.names, ...table[use] })));
}

/** A folder's prose is its author's, so this leaves out the shared table, which rewords plain words such as "array". */
export function readFolderVocabulary(
  description: Description,
  language: Dialect,
  use: Use,
  content = join(/* turbopackIgnore: true */ process.cwd(), 'content'),
): Vocabulary {
  const table = readTable(join(content, 'families', 'folder'), language);
  const spell = use === 'viewer' ? methodNamesIn : namesIn;
  const names = language === 'protocol' ? {} : spell(description, familyIn(language));
  return { ...table.names, ...table[use], ...names };
}

const familyIn = (language: TerminalLanguage): Family =>
  isLocalLanguage(language) ? language : languageTraits[language].engine.kind;

/** The phrases of a folder's fine print that a language says differently. A local one has the protocol's limits. */
export const readFinePrintPhrases = (
  language: TerminalLanguage,
  content = join(/* turbopackIgnore: true */ process.cwd(), 'content'),
): Vocabulary =>
  readTable(join(content, 'families', 'folder'), isLocalLanguage(language) ? 'protocol' : language).texts;

function wordingOf(read: (use: Use) => Vocabulary): Wording | undefined {
  const sentences = read('verdicts');
  return Object.keys(sentences).length === 0 ? undefined : { sentences, spelling: read('viewer') };
}

/** Undefined for a language that needs no rewording. */
export const readWording = (folder: string, language: Dialect): Wording | undefined =>
  wordingOf((use) => readVocabulary(folder, language, use));

/** For any kata in a folder, which need not be in the catalogue. Even JavaScript has one, to remove `verbatim`'s marks. */
export function readFolderWording(description: Description, language: Dialect): Wording {
  const read = (use: Use) => readFolderVocabulary(description, language, use, dirname(import.meta.dirname));
  return { sentences: read('verdicts'), spelling: read('viewer'), isAuthored: true };
}
