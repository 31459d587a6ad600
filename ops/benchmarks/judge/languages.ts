/**
 * What a verdict costs in another language, beside the same solution in JavaScript in a fresh isolate. The two take
 * turns, so that a busy machine slows both alike. No other judge may be working: the figures cover every sandbox
 * process.
 */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { engineOf, type Program } from '#content/testing/solutions.ts';
import { findTwins, type Twins } from '#content/testing/twins.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { createJudge, billed, type Judge, type JudgeOptions } from '#grader/judge.ts';
import { createGoEngine } from '#grader/sandbox/go/engine.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';
import { atMost, type Figure, figuresOf, median, type Row } from './figures.ts';
import { grade } from './grade.ts';
import type { FurtherLanguage, MeasuredKata } from './katas.ts';
import { withProcessorTime } from './processor-time.ts';

const seeds = [1, 2, 3, 4, 5];
/** A verdict in Python with its replays, and one in Go with its build, relative to JavaScript's. */
const timesMax = { python: 4, go: 6 };
/** These katas' frames are their own. A request of payments is a process, and a process costs Go the most. */
const goTimesMax: Readonly<Record<string, number>> = {
  'logical-clocks': 3.5,
  'raft-election': 4,
  'idempotent-payments': 6.5,
};

interface Timing {
  cpuMs: number;
  traceHash: string;
}

export async function measureLanguage(
  kata: MeasuredKata,
  further: FurtherLanguage,
  log: (line: string) => void,
): Promise<Figure[]> {
  const twins = await findTwins(kata.slug, engineOf(further.language));
  if (!twins) return [];
  const katas = suiteFiles().filter(({ slug }) => slug === kata.slug);
  const options = { katas, children: 1, log, submissionsPerIsolate: 0 };
  const rows =
    further.language === 'go' ? measureGo(kata, further, twins, options) : measurePython(kata, twins, options);
  return figuresOf(kata.slug, await rows);
}

async function measurePython(kata: MeasuredKata, twins: Twins, options: JudgeOptions): Promise<Row[]> {
  const { twin, original } = twins;
  const bare = createJudge({ ...options, limits: { isolatedReplays: 0 } });
  const whole = createJudge(options);
  try {
    for (const judge of [bare, whole]) await judge.warm();
    // A process compiles the interpreter for its first Python verdict, and optimises it afterwards.
    const cold = await timed(bare, kata, twin, 0);
    await timed(whole, kata, twin, 0);
    const rounds = [];
    for (const seed of seeds) {
      const javascript = await timed(bare, kata, original, seed);
      const unreplayed = await timed(bare, kata, twin, seed);
      rounds.push({ javascript, unreplayed, further: await timed(whole, kata, twin, seed) });
    }
    return [
      ...compared(twins, 'with its replays', rounds, timesMax.python),
      [
        'CPU time, Python’s replays',
        median(rounds.map(({ further, unreplayed }) => further.cpuMs - unreplayed.cpuMs)),
        'ms',
      ],
      ['CPU time, a process’s first Python verdict, without its replays', cold.cpuMs, 'ms'],
    ];
  } finally {
    await Promise.all([bare.close(), whole.close()]);
  }
}

async function measureGo(kata: MeasuredKata, go: FurtherLanguage, twins: Twins, options: JudgeOptions): Promise<Row[]> {
  const { twin, original } = twins;
  const judge = createJudge(options);
  const builds: { cpuMs: number; wallMs: number }[] = [];
  /** The compiler is no sandbox process, so its time is added. */
  const timedWithBuild = async (program: Program, seed: number): Promise<Timing> => {
    const build = await timeGoBuild(kata, program);
    builds.push(build);
    const { cpuMs, traceHash } = await timed(judge, kata, program, seed);
    return { cpuMs: cpuMs + build.cpuMs, traceHash };
  };
  try {
    await judge.warm();
    for (const program of [original, twin]) await timed(judge, kata, program, 0);
    const rounds = [];
    for (const seed of seeds)
      rounds.push({ javascript: await timed(judge, kata, original, seed), further: await timedWithBuild(twin, seed) });
    const each: Row[] = [];
    for (const solution of go.solutions.filter(({ file }) => file !== twin.file)) {
      const times = [];
      for (const seed of seeds.slice(0, 3)) times.push((await timedWithBuild(solution, seed)).cpuMs);
      each.push([`CPU time, ${solution.file}`, median(times), 'ms', atMost(10_000)]);
    }
    return [
      ...compared(twins, 'with its build', rounds, goTimesMax[kata.slug] ?? timesMax.go),
      ['a Go build, CPU time', median(builds.map(({ cpuMs }) => cpuMs)), 'ms', atMost(400)],
      ['a Go build, wall time', median(builds.map(({ wallMs }) => wallMs)), 'ms', atMost(400)],
      ...each,
    ];
  } finally {
    await judge.close();
  }
}

const engine = createGoEngine(defaultLimits, 1);

/** Times what Go's engine does before a verdict: it checks, compiles and links a source behind the walls. */
async function timeGoBuild({ slug, suite }: MeasuredKata, { file, language, source }: Program) {
  const kata = suiteFiles().find((one) => one.slug === slug)!;
  const startedAt = performance.now();
  const { result, cpuMs } = await billed(() => engine.admit({ kata, language, source, exports: suite.exports }));
  if (result.kind !== 'admitted') throw new Error(`${slug}/${file} does not build: ${result.message}`);
  return { cpuMs, wallMs: performance.now() - startedAt };
}

async function timed(judge: Judge, kata: MeasuredKata, program: Program, seed: number): Promise<Timing> {
  const { result, processorMs = NaN } = await withProcessorTime(() => grade(judge, kata, program, { seed }));
  if (result.kind !== 'passed') throw new Error(`${kata.slug}/${program.file} is ${result.kind} with seed ${seed}.`);
  return { cpuMs: processorMs, traceHash: result.traceHash };
}

function compared(
  { twin, isExact }: Twins,
  how: string,
  rounds: Record<'javascript' | 'further', Timing>[],
  ratioMax: number,
): Row[] {
  const { name } = languageTraits[twin.language];
  const ratio = median(rounds.map(({ javascript, further }) => further.cpuMs / javascript.cpuMs));
  const differing = rounds.filter(({ javascript, further }) => javascript.traceHash !== further.traceHash).length;
  const hashes: Row = [`${name} trace hashes that differ`, differing, `of ${seeds.length}`, atMost(0)];
  return [
    [
      `CPU time, JavaScript beside ${name}, in a fresh isolate`,
      median(rounds.map(({ javascript }) => javascript.cpuMs)),
      'ms',
    ],
    [`CPU time, ${name} ${how}`, median(rounds.map(({ further }) => further.cpuMs)), 'ms'],
    [`${name} relative to JavaScript`, ratio, 'times', atMost(ratioMax)],
    ...(isExact ? [hashes] : []),
  ];
}
