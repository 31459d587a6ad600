/**
 * What a verdict costs in Python, beside the same solution in JavaScript in a fresh isolate. The two take turns, so
 * that a busy machine slows both alike.
 */
import { suiteFiles } from '../../content/kata-files/suite-files.ts';
import { engineOf, type Program } from '../../content/testing/solutions.ts';
import { findTwins } from '../../content/testing/twins.ts';
import { createJudge, type Judge } from '../../grader/judge.ts';
import { atMost, type Figure, figuresOf, median } from './figures.ts';
import { grade } from './grade.ts';
import type { Guest, MeasuredKata } from './katas.ts';
import { withProcessorTime } from './processor-time.ts';

const seeds = [1, 2, 3, 4, 5];

/** Empty if the kata has no Python. No other judge may be working: the figures cover every sandbox process. */
export async function measureLanguage(
  kata: MeasuredKata,
  guest: Guest,
  log: (line: string) => void,
): Promise<Figure[]> {
  const twins = await findTwins(kata.slug, engineOf(guest.language));
  if (!twins) return [];
  const katas = suiteFiles().filter(({ slug }) => slug === kata.slug);
  const options = { katas, children: 1, log, submissionsPerIsolate: 0 };
  const [bare, whole] = [createJudge({ ...options, limits: { isolatedReplays: 0 } }), createJudge(options)];
  const timed = async (judge: Judge, program: Program, seed: number) => {
    const { result, processorMs = NaN } = await withProcessorTime(() => grade(judge, kata, program, { seed }));
    if (result.kind !== 'passed') throw new Error(`${kata.slug}/${program.file} is ${result.kind} with seed ${seed}.`);
    return { cpuMs: processorMs, traceHash: result.traceHash };
  };
  try {
    for (const judge of [bare, whole]) await judge.warm();
    // A process compiles the interpreter for its first Python verdict, and optimises it afterwards.
    const cold = await timed(bare, twins.twin, 0);
    await timed(whole, twins.twin, 0);
    const rounds = [];
    for (const seed of seeds) {
      const javascript = await timed(bare, twins.original, seed);
      const python = await timed(bare, twins.twin, seed);
      rounds.push({ javascript, python, replayed: await timed(whole, twins.twin, seed) });
    }
    const differing = rounds.filter(({ javascript, python }) => javascript.traceHash !== python.traceHash).length;
    const ratio = median(rounds.map(({ javascript, python }) => python.cpuMs / javascript.cpuMs));
    const replaysMs = median(rounds.map(({ python, replayed }) => replayed.cpuMs - python.cpuMs));
    return figuresOf(kata.slug, [
      ['CPU time, JavaScript in a fresh isolate', median(rounds.map(({ javascript }) => javascript.cpuMs)), 'ms'],
      ['CPU time, Python without its replays', median(rounds.map(({ python }) => python.cpuMs)), 'ms'],
      ['Python relative to JavaScript', ratio, 'times', atMost(3)],
      ['CPU time, Python’s replays', replaysMs, 'ms'],
      ['CPU time, a process’s first Python verdict, without its replays', cold.cpuMs, 'ms'],
      ['trace hashes that differ', differing, `of ${seeds.length}`, atMost(0)],
    ]);
  } finally {
    await Promise.all([bare.close(), whole.close()]);
  }
}
