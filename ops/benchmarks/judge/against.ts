/**
 * What a verdict costs beside another commit. The judges take turns on each submission, so that a busy machine slows
 * all of them alike.
 */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { createJudge, type Judge } from '#grader/judge.ts';
import type { EarlierJudge } from './check-out.ts';
import { type Figure, median } from './figures.ts';
import { grade, gradeInFreshProcess } from './grade.ts';
import type { MeasuredKata, Program } from './katas.ts';
import { withProcessorTime } from './processor-time.ts';

interface Contender {
  name: string;
  open(children: number): Judge;
}

/** Two whole lives of a warm isolate, cold starts included. */
const submissionsTimed = 40;
const burst = { kata: 'raft-election', submissions: 200, children: 2 };

export async function measureAgainst(
  earlier: EarlierJudge,
  katas: readonly MeasuredKata[],
  log: (line: string) => void,
): Promise<Figure[]> {
  const contenders: Contender[] = [
    { name: earlier.commit, open: (children) => earlier.createJudge({ children, log }) },
    {
      name: 'now, fresh isolates only',
      open: (children) => createJudge({ katas: suiteFiles(), children, log, submissionsPerIsolate: 0 }),
    },
    {
      name: 'now, first in a warm isolate',
      open: (children) => createJudge({ katas: suiteFiles(), children, log, submissionsPerIsolate: 1 }),
    },
    { name: 'now', open: (children) => createJudge({ katas: suiteFiles(), children, log }) },
  ];
  const figures: Figure[] = [];
  for (const kata of katas.filter(({ slug }) => earlier.judges(slug))) {
    log(`${kata.slug}: ${submissionsTimed} sequential submissions`);
    figures.push(...(await measureCpu(contenders, kata)));
    if (kata.slug !== burst.kata) continue;
    log(`${kata.slug}: ${burst.submissions} concurrent submissions`);
    for (const contender of contenders) figures.push(await measureBurst(contender, kata));
  }
  return figures;
}

/** The solutions in rotation. Each gets a constant of its own, so that no compiler cache knows it. */
const submissionsOf = ({ solutions }: MeasuredKata, count: number): Program[] =>
  Array.from({ length: count }, (_, index) => {
    const solution = solutions[index % solutions.length]!;
    return { ...solution, source: `${solution.source}\nconst submissionNumber = ${index};\n` };
  });

async function measureCpu(contenders: readonly Contender[], kata: MeasuredKata): Promise<Figure[]> {
  const judges = contenders.map((contender) => contender.open(1));
  for (const judge of judges) await judge.warm();
  /** A row per submission and a column per contender; the last column is the fresh process. */
  const rows: number[][] = [];
  let differing = 0;
  for (const [seed, program] of submissionsOf(kata, submissionsTimed).entries()) {
    const timed = [];
    for (const judge of judges) timed.push(await withProcessorTime(() => grade(judge, kata, program, { seed })));
    if (new Set(timed.map(({ result }) => outcomeOf(result))).size > 1) differing += 1;
    const row = [...timed.map(({ processorMs }) => processorMs), await gradeInFreshProcess(kata, program, seed)];
    if (row.every((cpuMs) => cpuMs !== undefined)) rows.push(row);
  }
  for (const judge of judges) await judge.close();

  const names = [...contenders.map(({ name }) => name), 'a fresh node process each'];
  const medians = names.map((_, column) => median(rows.map((row) => row[column]!)));
  return [
    ...names.map((name, column) => ({ what: `CPU time, median: ${name}`, value: medians[column]!, unit: 'ms' })),
    ...names
      .map((name, column) => ({
        what: `relative to ${names[0]}: ${name}`,
        value: medians[column]! / medians[0]!,
        unit: 'times',
      }))
      .slice(1),
    { what: 'verdicts that differ', value: differing, unit: `of ${submissionsTimed}` },
  ].map((figure) => ({ kata: kata.slug, ...figure }));
}

const outcomeOf = (verdict: Verdict): string => JSON.stringify({ ...verdict, suite: '', elapsedMs: 0 });

async function measureBurst({ name, open }: Contender, kata: MeasuredKata): Promise<Figure> {
  const judge = open(burst.children);
  await judge.warm();
  const startedAt = performance.now();
  const verdicts = await Promise.all(
    submissionsOf(kata, burst.submissions).map((program, seed) => grade(judge, kata, program, { seed })),
  );
  const seconds = (performance.now() - startedAt) / 1_000;
  await judge.close();
  const passed = verdicts.filter(({ kind }) => kind === 'passed').length;
  return {
    kata: kata.slug,
    what: `last verdict of ${burst.submissions} concurrent submissions (${passed} passed): ${name}`,
    value: seconds,
    unit: 's',
  };
}
