/** Finds the rules that might never fire, because no wrong program has put them to the test. */
import type { KitSuite } from '#grader/kit/suite.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { readRules } from '../kata-files/read-rules.ts';
import { findKill } from './find-kill.ts';
import type { Mutant } from './mutants.ts';

/** Their ids. Bonus rules fail no program, and a variant leaves the rules that it shares to its kata. */
export async function rulesWithoutMutant({ slug, variantOf }: Kata, mutants: readonly Mutant[]): Promise<string[]> {
  const rules = await readRules();
  const shared = variantOf === undefined ? [] : rules[variantOf]!.map(({ id }) => id);
  const named = mutants.map(({ killedBy }) => killedBy);
  const missing: string[] = [];
  for (const { id, bonus } of rules[slug]!) {
    if (bonus || shared.includes(id) || named.includes(id)) continue;
    if (!(await breaksInPassing(slug, id, mutants))) missing.push(id);
  }
  return missing;
}

/** Few, because every mutant may have to play them. */
const schedules = 15;

/** A mutant names its cause, so a rule that only follows from others has no mutant in its name. */
async function breaksInPassing(slug: string, rule: string, mutants: readonly Mutant[]): Promise<boolean> {
  const { default: suite } = (await import(`../katas/${slug}/suite/index.ts`)) as { default: KitSuite };
  for (const { source } of mutants) {
    if ((await findKill({ source, killedBy: rule }, { suite, schedules })) !== undefined) return true;
  }
  return false;
}
