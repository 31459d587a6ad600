/**
 * The judge's public interface: a request goes in, and a verdict or a report comes out, regardless of what the
 * submission does. It combines admission, the hidden suite and the sandbox, and knows nothing of databases, queues or
 * pages. This file sets the parts up, and job.ts takes each request through them.
 */
import { type JudgedKata, narrowedTo } from '#contract/judge/judged-kata.ts';
import type { GradeRequest, HitCount, MemoryUse, OnSuiteReport, RunRequest } from '#contract/judge/request.ts';
import { type Inspection, inspectionSchema } from '#contract/language/inspection.ts';
import type { RunReport } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { createEngines } from './engines.ts';
import { inLanguage } from './in-language.ts';
import { asReport, asVerdict, carryOut, countHits, type JobContext } from './job.ts';
import { hashModule, stopBundling } from './sandbox/bundle.ts';
import { createParser, type Parser } from './sandbox/javascript/parser.ts';
import { defaultLimits, type Limits } from './sandbox/limits.ts';
import { memoise } from './sandbox/memoise.ts';
import { createMemoryMeter, type MemoryMeter } from './sandbox/processes/peak-memory.ts';
import { createPool } from './sandbox/processes/pool.ts';
import type { OnProgress, SandboxProcess } from './sandbox/processes/sandbox-process.ts';
import { createStaticChecker, type StaticChecker } from './sandbox/static-checks/static-checker.ts';
import { kataScriptOf } from './kata-script.ts';
import { withTargets } from './sandbox/trials/targets.ts';
import { tryWalls } from './sandbox/trials/try-walls.ts';
import { describeWalls, type Wall } from './sandbox/trials/walls.ts';
import { createTypeChecker, type TypeProblem } from './sandbox/type-check/type-checker.ts';

export { billed } from './sandbox/processes/processor-time.ts';
export { supply } from './sandbox/processes/supply.ts';
export type { Wall } from './sandbox/trials/walls.ts';

/** What the judge does for any kata. */
export type KataJudge = Pick<Judge, 'grade' | 'run' | 'inspect'>;

/** What it does for a kata's author. */
export type AuthorsJudge = KataJudge & Pick<Judge, 'measureMemory' | 'countHits' | 'checkTypes'>;

export interface Judge {
  /**
   * Starts the sandbox processes and loads every kata's suite, so that the first submission is judged as fast as the
   * next.
   */
  warm(): Promise<void>;
  /**
   * Judges a submission. Rejects with a RangeError if the kata or part is unknown, or its suite cannot read
   * `request.replay`. Every failure of ours is an `internal-error`.
   */
  grade(request: GradeRequest, onProgress?: OnProgress, onSuiteReport?: OnSuiteReport): Promise<Verdict>;
  /** Executes the visible scenario once. */
  run(request: RunRequest): Promise<RunReport>;
  /** Compiles and formats a source, and runs none of it. Rejects if we fail, or if the language's engine cannot. */
  inspect(request: RunRequest): Promise<Inspection>;
  /** Judges a submission in a process of its own, for its peak memory. Undefined if the submission never ran. */
  measureMemory(request: GradeRequest): Promise<MemoryUse | undefined>;
  /**
   * Plays the schedules of a pass, whatever they break, until `hitsMax` of them have failed. Undefined if the program
   * exceeds a limit on the way.
   */
  countHits(request: RunRequest, hitsMax: number): Promise<HitCount | undefined>;
  /**
   * Lists the first few type errors in a folder's suite. `files` holds 'suite.ts' and the three texts of
   * `generatedFiles` in 'types/'. Undefined if the checker gave up; if that is our failure, `log` hears why.
   */
  checkTypes(files: ReadonlyMap<string, string>): Promise<TypeProblem[] | undefined>;
  /**
   * The same processes, for a kata that the judge was not created with. It judges `kata` whichever a request names, and
   * is `forAuthor`. Keep `kata` for further jobs, because its suite is admitted once per object.
   */
  on(kata: JudgedKata): AuthorsJudge;
  /**
   * Tests the walls between a submission and this machine. It creates the file that a child tries to reach in `folder`.
   */
  walls(folder?: string): Promise<Wall[]>;
  /** Ends the sandbox processes. */
  close(): Promise<void>;
}

export interface JudgeOptions {
  /** The number of sandbox processes, and so of concurrent jobs. Each gets a parser and a static checker on demand. */
  children: number;
  /** Extra sandbox processes, which start when all others are busy. Default: none. */
  spares?: number;
  /** Receives internal errors for the operator, each with the id that the learner sees. */
  log?: (line: string) => void;
  /** The katas that it judges: `suiteFiles()`, except in tests. */
  katas: readonly JudgedKata[];
  /** Default: `defaultLimits`. */
  limits?: Partial<Limits>;
  /**
   * The installation's secret, mixed into the seed if the request names none. Without it, anyone who has the suite can
   * compute the seed: they could search for a comment that yields a chosen seed, and submit a table of answers to its
   * schedules.
   */
  seedKey?: () => Promise<Uint8Array>;
  /** Whether a result says how a folder kata's suite failed. Learners must not see that. Default: only `log` hears. */
  forAuthor?: boolean;
  /** Default: the judge creates its own. */
  parser?: Parser;
  /** How many submissions one warm isolate judges; 0 disables warm isolates. Default: `submissionsPerIsolate`. */
  submissionsPerIsolate?: number;
  /** Default: `openSandboxProcess`. */
  openProcess?: () => Promise<SandboxProcess>;
}

/** Creates a judge. It starts no process until it is first used. */
export function createJudge(options: JudgeOptions): Judge {
  const { children, spares = 0, log = () => undefined, katas, seedKey, forAuthor = false } = options;
  const limits = { ...defaultLimits, ...options.limits };
  const pool = createPool(children, options.openProcess, spares, options.submissionsPerIsolate);
  const meter = createMemoryMeter(limits.memoryMib, options.openProcess);
  const lanes = children + spares;
  const parser = options.parser ?? createParser(undefined, lanes);
  const typeChecker = createTypeChecker(log);

  const kataOf = (slug: string): JudgedKata => {
    const kata = katas.find((one) => one.slug === slug);
    if (!kata) throw new RangeError(`There is no kata ${JSON.stringify(slug)} to judge`);
    return kata;
  };
  const checkers = new Map<string, Promise<StaticChecker>>();
  const checkerOf = memoise(async (file) => createStaticChecker(file, undefined, lanes), checkers);
  const staticsOf: JobContext['staticsOf'] = async (file) => {
    const checker = await checkerOf(file);
    return { checker, rules: await checker.rules(), hash: await hashModule(file) };
  };
  const scriptOf: JobContext['scriptOf'] = (kata) => kataScriptOf(kata, parser);
  const context: JobContext = {
    pool,
    engineOf: createEngines(katas, parser, limits, lanes),
    scriptOf,
    staticsOf,
    limits,
    seedKey,
    log,
    forAuthor,
  };

  return {
    ...judgeOf(kataOf, context, meter),
    checkTypes: typeChecker.check,
    on: (kata) => ({ ...judgeOf(() => kata, { ...context, forAuthor: true }, meter), checkTypes: typeChecker.check }),

    async warm() {
      pool.wake();
      await pool.warm(await Promise.all(katas.map(async (kata) => (await scriptOf(kata)).script)));
      await Promise.all(
        katas.flatMap((kata) => Object.keys(kata.parts ?? {}).map((part) => scriptOf(narrowedTo(part, kata)))),
      );
      await Promise.all(katas.flatMap(({ staticFile }) => (staticFile ? [staticsOf(staticFile)] : [])));
      await warmPython(katas, context);
      await parser.wake();
      await stopBundling();
    },

    async walls(folder) {
      const [first] = katas;
      if (!first) return [];
      const { script } = await scriptOf(first);
      // Nothing can be created below /dev/null, so it stands in if we could not create a folder.
      return withTargets(folder, async (targets) =>
        describeWalls(await pool.probe(script, targets.folder ?? '/dev/null'), await tryWalls(targets)),
      );
    },

    async close() {
      await Promise.all([pool.close(), meter.close(), typeChecker.close()]);
      await Promise.all([...checkers.values()].map(async (checker) => (await checker).close()));
      await parser.stop();
      await stopBundling();
    },
  };
}

function judgeOf(
  kataOf: (slug: string) => JudgedKata,
  context: JobContext,
  meter: MemoryMeter,
): Omit<AuthorsJudge, 'checkTypes'> {
  return {
    async grade(request, onProgress, onSuiteReport) {
      const kata = narrowedTo(request.part, kataOf(request.kata));
      const { schedules = kata.schedules, replay, seed = replay?.seed } = request;
      const budgeted = request.schedules === undefined;
      const job = { kind: 'grade', schedules, budgeted, replay, checksSteps: !replay } as const;
      const verdict = await carryOut({ ...request, kata, seed, job, onProgress, onSuiteReport }, asVerdict, context);
      return inLanguage(verdict, kata.wordings?.[request.language]);
    },

    async run(request) {
      const kata = narrowedTo(request.part, kataOf(request.kata));
      const report = await carryOut({ ...request, kata, job: { kind: 'run' } }, asReport, context);
      return inLanguage(report, kata.wordings?.[request.language]);
    },

    async inspect({ language, source, ...request }) {
      const kata = narrowedTo(request.part, kataOf(request.kata));
      const { inspect } = context.engineOf(language);
      if (!inspect) throw new RangeError(`The judge does not inspect ${language}`);
      const { exports } = await context.pool.describe((await context.scriptOf(kata)).script);
      return inspectionSchema.parse(await inspect({ kata, language, source, exports }));
    },

    async countHits(request, hitsMax) {
      const kata = narrowedTo(request.part, kataOf(request.kata));
      const job = { kind: 'grade', schedules: kata.schedules, budgeted: true, hitsMax } as const;
      return countHits({ ...request, kata, job }, context);
    },

    measureMemory: (request) => meter.measure((pool) => judgeOf(kataOf, { ...context, pool }, meter).grade(request)),
  };
}

/** Builds the missing memory images. A failure stops no other language, and each Python job tries again. */
async function warmPython(katas: readonly JudgedKata[], { engineOf, log }: JobContext): Promise<void> {
  try {
    await Promise.all(katas.filter(({ python }) => python).map((kata) => engineOf('python').versionFor(kata)));
  } catch (error) {
    log(`Python submissions are not judged, and count against nobody, until you fix this: ${(error as Error).message}`);
  }
}
