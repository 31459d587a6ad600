/** Reads each kata's stages, for instructors. Server only. ops/build/write-rules.ts copies them out of the suites. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import type { Language } from '#contract/language/languages.ts';
import { translate } from '#contract/language/vocabulary.ts';
import { stageResultSchema } from '#contract/verdict/verdict.ts';
import { readVocabulary } from './read-vocabulary.ts';

export const stageNamesSchema = z.array(stageResultSchema.pick({ id: true, title: true }));
type StageNames = z.infer<typeof stageNamesSchema>;

/** By kata, in the order in which a learner builds them. Titles are plain text. */
export type KataStages = ReadonlyMap<string, StageNames>;

type LanguageOf = (kata: string) => Language | undefined;

/** `languageOf` chooses the names in a kata's titles. Without a language, they keep the suite's own. */
export async function readStages(languageOf?: LanguageOf): Promise<KataStages> {
  const text = await readFile(join(process.cwd(), 'content', 'generated', 'stages.json'), 'utf8');
  const katas = Object.entries(z.record(z.string(), stageNamesSchema).parse(JSON.parse(text)));
  return new Map(katas.map(([kata, stages]) => [kata, worded(kata, stages, languageOf)]));
}

function worded(kata: string, stages: StageNames, languageOf?: LanguageOf): StageNames {
  // Rewording reads two tables from disk, and only names in code differ.
  if (!stages.some(({ title }) => title.includes('`'))) return stages;
  const language = languageOf?.(kata);
  const folder = join(/* turbopackIgnore: true */ process.cwd(), 'content', 'katas', kata);
  const vocabulary = language && readVocabulary(folder, language, 'verdicts');
  return stages.map(({ id, title }) => ({
    id,
    title: (vocabulary ? translate(title, vocabulary) : title).replaceAll('`', ''),
  }));
}
