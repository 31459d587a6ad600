/**
 * The measurements. Each takes what it needs and returns figures; ratios are of one run, as machines are shared and
 * noisy.
 */
import { languageTraits } from '#contract/language/languages.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import type { Judge } from '#grader/judge.ts';
import { type Figure, median, worst, atLeast, atMost, figuresOf, type Row } from './figures.ts';
import { firstViolation } from './first-violation.ts';
import { grade, gradeInFreshProcess } from './grade.ts';
import type { FurtherLanguage, MeasuredKata, Program } from './katas.ts';
import { sandboxChildren } from './processor-time.ts';
import { lengthOf, readShortestKnown, timesTheShortest } from './shortest-known.ts';

const fiveSeeds = [1, 2, 3, 4, 5];

/**
 * Measures whether each mutant is killed by its named rule with five seeds, how soon, and how long that rule's
 * counterexample is if the verdict opens with it. `each` adds a row per verdict.
 */
export async function measureMutants(judge: Judge, kata: MeasuredKata, each: boolean): Promise<Figure[]> {
  const known = readShortestKnown();
  const ratios: number[] = [];
  const rows: Row[] = [];
  const firstSchedules: number[] = [];
  const firstMs: number[] = [];
  const verdictMs: number[] = [];
  const lengths: number[] = [];
  let killed = 0;
  let judged = 0;
  for (const mutant of kata.mutants) {
    const first = await firstViolation(kata.suite, mutant.source, 1, kata.schedules);
    if (first.schedules !== undefined) {
      firstSchedules.push(first.schedules);
      firstMs.push(first.milliseconds);
    }
    for (const seed of fiveSeeds) {
      const verdict = await grade(judge, kata, mutant, { seed });
      judged++;
      verdictMs.push(verdict.elapsedMs);
      if (violationsOf(verdict).some(({ invariant }) => invariant === mutant.killedBy)) killed++;
      const lead = leadOf(verdict);
      if (lead?.invariant !== mutant.killedBy) continue;
      const times = timesTheShortest(known, kata.slug, mutant.file, lead);
      const length = lengthOf(lead);
      rows.push([`${mutant.file}, seed ${seed}, ${lead.invariant}`, length, 'events', atMost((2 * length) / times)]);
      lengths.push(length);
      ratios.push(times);
    }
  }
  return figuresOf(kata.slug, [
    [
      `mutants killed by the expected rule, five seeds × ${kata.mutants.length}`,
      killed,
      `of ${judged}`,
      atLeast(judged),
    ],
    ['first violation, median', median(firstMs), 'ms'],
    ['first violation, worst', worst(firstMs), 'ms', atMost(500)],
    ['first violation, median', median(firstSchedules), 'schedules'],
    ['first violation, worst', worst(firstSchedules), 'schedules'],
    ['failing verdict, shrunk and explained, median', median(verdictMs), 'ms'],
    ['failing verdict, shrunk and explained, worst', worst(verdictMs), 'ms'],
    ['counterexample, median', median(lengths), 'events'],
    ['counterexample, worst', worst(lengths), 'events'],
    ['counterexample relative to the shortest known, median', median(ratios), 'times'],
    ['counterexample relative to the shortest known, worst', worst(ratios), 'times', atMost(2)],
    ...(each ? rows : []),
  ]);
}

/**
 * Whether each of a further language's mutants is killed by its named rule. One seed each, because a verdict costs
 * seconds.
 */
export async function measureFurtherMutants(
  judge: Judge,
  kata: MeasuredKata,
  further: FurtherLanguage,
): Promise<Figure[]> {
  const { mutants } = further;
  const { name } = languageTraits[further.language];
  const verdictMs: number[] = [];
  let killed = 0;
  for (const mutant of mutants) {
    const verdict = await grade(judge, kata, mutant, { seed: 1 });
    verdictMs.push(verdict.elapsedMs);
    if (violationsOf(verdict).some(({ invariant }) => invariant === mutant.killedBy)) killed++;
  }
  return figuresOf(kata.slug, [
    [`${name} mutants killed by the expected rule, one seed`, killed, `of ${mutants.length}`, atLeast(mutants.length)],
    [`failing ${name} verdict, shrunk and explained, median`, median(verdictMs), 'ms'],
    [`failing ${name} verdict, shrunk and explained, worst`, worst(verdictMs), 'ms'],
  ]);
}

/** Verdicts per second with every core busy, beside a fresh `node` process for each submission. */
export async function measureThroughput(judge: Judge, kata: MeasuredKata, children: number): Promise<Figure[]> {
  const [program] = kata.solutions as [Program];
  const count = 20;
  const rate = async (times: number, once: () => Promise<unknown>) => {
    const startedAt = performance.now();
    let left = times;
    await Promise.all(
      Array.from({ length: children }, async () => {
        while (left-- > 0) await once();
      }),
    );
    return (times / (performance.now() - startedAt)) * 1000;
  };
  const pooled = await rate(count, () => grade(judge, kata, program, { seed: 1 }));
  const spawned = await rate(count / 2, () => gradeInFreshProcess(kata, program, 1));
  return figuresOf(kata.slug, [
    [`verdicts with ${children} children`, pooled, 'per second'],
    ['verdicts with a fresh process each', spawned, 'per second'],
    ['warm children relative to fresh processes', pooled / spawned, 'times', atLeast(10)],
  ]);
}

/** Resident memory of the warm sandbox processes. */
export async function measureMemory(): Promise<Figure[]> {
  const resident = (await sandboxChildren()).map(({ residentMib }) => residentMib);
  return [{ kata: '', what: 'a warm sandbox child, worst', value: worst(resident), unit: 'MiB resident' }];
}
