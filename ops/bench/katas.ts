/** What there is to measure: the open code katas, their solutions and their mutants, from content/. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { judgedKatas } from '../../content/catalogue.ts';
import { type Mutant, mutantsOf } from '../../content/testing/mutants.ts';
import type { Suite } from '../../contract/judge-session.ts';
import { type Language, languageOfFile } from '../../contract/languages.ts';

export interface Program {
  file: string;
  source: string;
  language: Language;
}

export interface MeasuredKata {
  slug: string;
  schedules: number;
  suite: Suite;
  solutions: Program[];
  mutants: (Program & Mutant)[];
}

const folder = fileURLToPath(new URL('../../content/katas', import.meta.url));

export async function measuredKatas(): Promise<MeasuredKata[]> {
  return Promise.all(
    judgedKatas.map(async ({ slug, schedules }) => {
      const { default: suite } = (await import(join(folder, slug, 'suite/index.ts'))) as { default: Suite };
      const mutants = (await mutantsOf(slug)).map((mutant) => ({ ...mutant, language: languageOfFile(mutant.file) }));
      return { slug, schedules, suite, solutions: solutionsOf(slug), mutants };
    }),
  );
}

function solutionsOf(slug: string): Program[] {
  const path = join(folder, slug, 'solutions');
  return readdirSync(path)
    .sort()
    .map((file) => ({ file, source: readFileSync(join(path, file), 'utf8'), language: languageOfFile(file) }));
}
