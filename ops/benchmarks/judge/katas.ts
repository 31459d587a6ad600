/** What there is to measure: the open code katas, their solutions and their mutants, from content/. */
import { join } from 'node:path';
import { judgedKatas } from '#content/catalogue.ts';
import { mutantsOf, type Mutant } from '#content/testing/mutants.ts';
import { engineOf, furtherLanguagesOf, solutionsOf, type Program } from '#content/testing/solutions.ts';
import type { Language } from '#contract/language/languages.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import { root } from '#ops/build/root.ts';

export type { Program };

export interface MeasuredKata {
  slug: string;
  schedules: number;
  suite: KitSuite;
  /** In JavaScript or TypeScript, like `mutants`, so they also run outside the sandbox. */
  solutions: Program[];
  mutants: Mutant[];
  furtherLanguages: FurtherLanguage[];
}

/** A kata's programs in a language that runs only in the sandbox. */
export interface FurtherLanguage {
  language: Language;
  solutions: Program[];
  mutants: Mutant[];
}

const folder = join(root, 'content/katas');

/** `languages` are the further ones to include. */
export async function measuredKatas(languages: readonly Language[] = []): Promise<MeasuredKata[]> {
  return Promise.all(
    judgedKatas.map(async (kata) => {
      const { slug, schedules } = kata;
      const { default: suite } = (await import(join(folder, slug, 'suite/index.ts'))) as { default: KitSuite };
      const wanted = furtherLanguagesOf(kata).filter((language) => languages.includes(language));
      const furtherLanguages = await Promise.all(wanted.map((language) => programsIn(slug, language)));
      return { slug, schedules, suite, solutions: solutionsOf(slug), mutants: await mutantsOf(slug), furtherLanguages };
    }),
  );
}

async function programsIn(slug: string, language: Language): Promise<FurtherLanguage> {
  const engine = engineOf(language);
  return { language, solutions: solutionsOf(slug, engine), mutants: await mutantsOf(slug, engine) };
}
