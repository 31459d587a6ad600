/** Tells the judge where to find each kata's hidden suite. The judge has no catalogue of its own. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { JudgedKata } from '../../contract/judged-kata.ts';
import { judgedKatas } from '../catalogue.ts';

/** Every kata that accepts code, as `createJudge` takes them. */
export const suiteFiles = (): JudgedKata[] =>
  judgedKatas.map(({ slug, schedules, fromMemory }) => {
    const folder = join(import.meta.dirname, '../katas', slug, 'suite');
    const staticFile = join(folder, 'static', 'index.ts');
    return {
      slug,
      schedules,
      suiteFile: join(folder, 'index.ts'),
      ...(existsSync(staticFile) && { staticFile }),
      ...(fromMemory && { parts: { [fromMemory.part]: join(folder, 'parts', `${fromMemory.part}.ts`) } }),
    };
  });
