/** What there is to measure: the open code katas, their solutions and their mutants, from content/. */
import { fileURLToPath } from 'node:url';
import { join } from 'node:path';
import { judgedKatas } from '../../content/catalogue.ts';
import { type Mutant, mutantsOf } from '../../content/testing/mutants.ts';
import { type Program, solutionsOf } from '../../content/testing/solutions.ts';
import type { Suite } from '../../contract/judge-session.ts';

export type { Program };

export interface MeasuredKata {
  slug: string;
  schedules: number;
  suite: Suite;
  /** In JavaScript or TypeScript, like `mutants`, so they also run outside the sandbox. */
  solutions: Program[];
  mutants: Mutant[];
  python: { solutions: Program[]; mutants: Mutant[] };
}

const folder = fileURLToPath(new URL('../../content/katas', import.meta.url));

export async function measuredKatas(): Promise<MeasuredKata[]> {
  return Promise.all(
    judgedKatas.map(async ({ slug, schedules }) => {
      const { default: suite } = (await import(join(folder, slug, 'suite/index.ts'))) as { default: Suite };
      const python = { solutions: solutionsOf(slug, 'python'), mutants: await mutantsOf(slug, 'python') };
      return { slug, schedules, suite, solutions: solutionsOf(slug), mutants: await mutantsOf(slug), python };
    }),
  );
}
