/** Reads what a kata's solutions cost: ours from disk, and a cohort's own from the database. Checks no policy. */
import { readRecordedCosts } from '#content/solution-costs/solution-costs.ts';
import { type SolutionCosts, solutionCostsSchema } from '#contract/verdict/budget.ts';
import type { Reading } from '../bulk-sql.ts';

/** `version` is a verdict's, so only an own kata has one. Another version's scenes may cost something else. */
export async function readSolutionCosts(reading: Reading, kata: string, version?: number): Promise<SolutionCosts> {
  if (version === undefined) return readRecordedCosts(kata);
  const [row] = await reading.$queryRaw<{ solutionCosts: unknown }[]>`
    select "solutionCosts" from "KataVersion" where kata = ${kata} and number = ${version}::int`;
  return solutionCostsSchema.parse(row?.solutionCosts ?? {});
}
