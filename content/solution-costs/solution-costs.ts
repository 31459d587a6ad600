/**
 * How much of its budgets a kata's solutions use. An upload's check measures that. For the katas that we ship, the test
 * beside this file records it in SLUG.json, so that no start or verdict has to judge a solution. Server only.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type SolutionCosts, solutionCostsSchema } from '#contract/verdict/budget.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { findKata } from '../catalogue.ts';
import { oncePerKata } from '../kata-files/read-kata.ts';

/** `verdicts` are the solutions'. */
export function solutionCostsIn(verdicts: readonly Verdict[]): SolutionCosts {
  const uses = verdicts.flatMap((verdict) => (verdict.kind === 'passed' && verdict.budgets) || []);
  return Object.fromEntries(
    [...Map.groupBy(uses, ({ rule }) => rule)].map(([rule, ofRule]) => {
      const amounts = ofRule.map(({ used }) => used);
      return [rule, { least: Math.min(...amounts), most: Math.max(...amounts) }];
    }),
  );
}

export const recordedCostsPath = (slug: string): string =>
  join(/* turbopackIgnore: true */ process.cwd(), 'content', 'solution-costs', `${slug}.json`);

/** Empty if the kata has no budgets, or is not in the catalogue. */
export const readRecordedCosts = oncePerKata(async (slug): Promise<SolutionCosts> => {
  if (!findKata(slug) || !existsSync(recordedCostsPath(slug))) return {};
  return solutionCostsSchema.parse(JSON.parse(await readFile(recordedCostsPath(slug), 'utf8')));
});
