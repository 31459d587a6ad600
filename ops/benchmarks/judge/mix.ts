/**
 * What a class's verdicts cost beside another commit: one pass to two failures, per language. Both judges get each
 * program at the same moment, so that a busy machine slows both alike.
 */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { engineOf } from '#content/testing/solutions.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { billed, createJudge } from '#grader/judge.ts';
import type { EarlierJudge } from './check-out.ts';
import { type Figure, figuresOf } from './figures.ts';
import { grade } from './grade.ts';
import type { FurtherLanguage, MeasuredKata, Program } from './katas.ts';

/** JavaScript's fill two lives of a warm isolate, cold starts included. */
const passesTimed = { javascript: 14, python: 6, go: 6 };

/** One program's CPU time with each judge. */
interface Cost {
  kata: string;
  language: string;
  passes: boolean;
  earlierMs: number;
  nowMs: number;
}

export async function measureMix(
  earlier: EarlierJudge,
  katas: readonly MeasuredKata[],
  log: (line: string) => void,
): Promise<Figure[]> {
  const costs: Cost[] = [];
  for (const kata of katas)
    for (const programs of [{ ...kata, language: 'javascript' as const }, ...kata.furtherLanguages]) {
      if (!earlier.judges(kata.slug, engineOf(programs.language))) continue;
      log(`${kata.slug} in ${programs.language}`);
      costs.push(...(await costsOf(earlier, kata, programs, log)));
    }
  return [...Map.groupBy(costs, ({ language }) => language)].flatMap(([language, all]) => [
    ...[...Map.groupBy(all, ({ kata }) => kata)].flatMap(([kata, some]) => summed(kata, language, some)),
    ...summed('', language, all),
  ]);
}

async function costsOf(
  earlier: EarlierJudge,
  kata: MeasuredKata,
  programs: FurtherLanguage,
  log: (line: string) => void,
): Promise<Cost[]> {
  const earlierBilled = earlier.billed;
  if (!earlierBilled) throw new OperatorError(`${earlier.commit} does not count CPU time; choose a later commit.`);
  const earlierJudge = earlier.createJudge({ children: 1, log });
  const judge = createJudge({ katas: suiteFiles(), children: 1, log });
  const both = (program: Program, seed: number) =>
    Promise.all([
      earlierBilled(() => grade(earlierJudge, kata, program, { seed })),
      billed(() => grade(judge, kata, program, { seed })),
    ]);
  // A process compiles Python's interpreter only for its first verdict.
  await both(programs.solutions[0]!, 0);
  const costs: Cost[] = [];
  for (const [index, program] of mixOf(programs).entries()) {
    const [before, now] = await both(program, index + 1);
    if (before.result.kind !== now.result.kind) {
      log(`Leaving out ${program.file}: ${before.result.kind} at ${earlier.commit}, and ${now.result.kind} now.`);
      continue;
    }
    costs.push({
      kata: kata.slug,
      language: languageTraits[programs.language].name,
      passes: now.result.kind === 'passed',
      earlierMs: before.cpuMs,
      nowMs: now.cpuMs,
    });
  }
  await Promise.all([earlierJudge.close(), judge.close()]);
  return costs;
}

/** The solutions in rotation, each followed by two mutants from an even sample. */
function mixOf({ language, solutions, mutants }: FurtherLanguage): Program[] {
  const passes = passesTimed[engineOf(language)];
  const mutantAt = (place: number): Program => mutants[Math.floor((place * mutants.length) / passes)]!;
  return Array.from({ length: passes }, (_, nth) => [
    solutions[nth % solutions.length]!,
    mutantAt(nth),
    mutantAt(nth + 0.5),
  ]).flat();
}

function summed(kata: string, language: string, costs: readonly Cost[]): Figure[] {
  function meanMs(side: 'earlierMs' | 'nowMs', passes: boolean): number {
    const some = costs.filter((cost) => cost.passes === passes);
    return some.reduce((sum, cost) => sum + cost[side], 0) / some.length;
  }
  const mixedMs = (side: 'earlierMs' | 'nowMs'): number => (meanMs(side, true) + 2 * meanMs(side, false)) / 3;
  return figuresOf(kata, [
    [`${language}: a pass, earlier`, meanMs('earlierMs', true), 'ms'],
    [`${language}: a pass, now`, meanMs('nowMs', true), 'ms'],
    [`${language}: a failure, earlier`, meanMs('earlierMs', false), 'ms'],
    [`${language}: a failure, now`, meanMs('nowMs', false), 'ms'],
    [`${language}: one pass to two failures, relative`, mixedMs('nowMs') / mixedMs('earlierMs'), 'times'],
  ]);
}
