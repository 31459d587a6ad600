/** After changing a kata's budgets, scenes or solutions, record its costs with `npm run unit -- solution-costs --update`. */
import { expect, test } from 'vitest';
import { overBudget, passedWith } from '#contract/testing/verdicts.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { catalogue } from '../catalogue.ts';
import { usualSeeds } from '../folder-files/check/check-kata.ts';
import { parseFolder } from '../folder-files/parse-folder.ts';
import { readFolder } from '../folder-files/read-folder.ts';
import { findDescription } from '../kata-files/find-description.ts';
import { folderOf } from '../kata-files/read-kata.ts';
import { isFurtherLanguage } from '../testing/solutions.ts';
import { readRecordedCosts, recordedCostsPath, solutionCostsIn } from './solution-costs.ts';

test('the solutions’ costs range from the cheapest pass to the dearest', () => {
  const using = (used: number) => ({ ...passedWith([]), budgets: [{ ...overBudget(1), rule: 'constructor', used }] });
  expect(solutionCostsIn([using(7), using(3), using(5), passedWith([])])).toEqual({
    constructor: { least: 3, most: 7 },
  });
});

test('a kata without budgets has no recorded costs, and no other file is read', async () => {
  expect(await readRecordedCosts('logical-clocks')).toEqual({});
  expect(await readRecordedCosts('../../package')).toEqual({});
});

const hasBudgets = (slug: string): boolean =>
  Object.values(findDescription(slug)?.rules ?? {}).some(({ budget }) => budget);

for (const { slug } of catalogue.filter((kata) => hasBudgets(kata.slug)))
  test(`the recorded costs of ${slug} are those of its solutions @slow`, { timeout: 300_000 }, async () => {
    // The file must not depend on the toolchains of the machine that wrote it.
    const solutions = parseFolder(readFolder(folderOf(slug))).solutions.filter(
      (one) => !isFurtherLanguage(one.language),
    );
    const verdicts: Verdict[] = [];
    for (const { language, source } of solutions)
      for (let seed = 1; seed <= usualSeeds; seed++)
        verdicts.push(await judge.grade({ kata: slug, language, source, seed, schedules: 100 }));
    expect(verdicts.filter((verdict) => !('budgets' in verdict))).toEqual([]);
    await expect(`${JSON.stringify(solutionCostsIn(verdicts), null, 2)}\n`).toMatchFileSnapshot(
      recordedCostsPath(slug),
    );
  });
