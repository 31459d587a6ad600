/** What a pass of each kata costs in each language. The katas take turns, so that a busy machine slows all alike. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { isLaterKata } from '#content/reserved-slugs.ts';
import { engineOf, solutionsOf } from '#content/testing/solutions.ts';
import { type Language, languageTraits } from '#contract/language/languages.ts';
import { billed, createJudge, type Judge } from '#grader/judge.ts';
import { atMost, type Figure, figuresOf, geometricMean, type Row } from './figures.ts';

const register = 'quorum-register';

/** How many times the register's CPU time a later kata's TypeScript pass may take. The two longest katas get more. */
const targets: Readonly<Record<string, number>> = { 'replicated-store': 3, 'shard-transfers': 3 };
const usualTarget = 1.5;

/** Single passes differ by a third on a shared machine, but those in Python and Go take long. */
const seedCount = (language: Language): number => (language === 'typescript' ? 6 : 2);

export async function measurePasses(
  slugs: readonly string[],
  languages: readonly Language[],
  log: (line: string) => void,
): Promise<Figure[]> {
  const judge = createJudge({ katas: suiteFiles(), children: 1, log });
  const figures: Figure[] = [];
  try {
    await judge.warm();
    for (const language of languages) {
      const meansMs = await meanPassesMs(judge, [...new Set([...slugs, register])], language);
      for (const slug of slugs) {
        const ms = meansMs.get(slug)!;
        const rows: Row[] = [[`CPU time of a ${languageTraits[language].name} pass`, ms, 'ms']];
        const target = atMost(targets[slug] ?? usualTarget);
        if (language === 'typescript' && isLaterKata(slug))
          rows.push([`relative to ${register}`, ms / meansMs.get(register)!, 'times', target]);
        figures.push(...figuresOf(slug, rows));
      }
    }
  } finally {
    await judge.close();
  }
  return figures;
}

async function meanPassesMs(judge: Judge, slugs: readonly string[], language: Language): Promise<Map<string, number>> {
  const passesMs = new Map(slugs.map((slug) => [slug, [] as number[]]));
  for (let seed = 1; seed <= seedCount(language); seed++)
    for (const [kata, passes] of passesMs) {
      const { file, source } = solutionsOf(kata, engineOf(language)).find((one) => one.language === language)!;
      const { result, cpuMs } = await billed(() => judge.grade({ kata, language, source, seed }));
      if (result.kind !== 'passed') throw new Error(`${kata}/${file} is ${result.kind} with seed ${seed}.`);
      passes.push(cpuMs);
    }
  return new Map([...passesMs].map(([slug, passes]) => [slug, geometricMean(passes)]));
}
