/**
 * The judge as its callers see it: a request in, a verdict or a report out, whatever the submission does. Composes admission, the hidden
 * suite and the sandbox; knows nothing of databases, queues or pages.
 */
import { createHash, createHmac, randomUUID } from 'node:crypto';
import { type JudgedKata } from '../contract/judged-kata.ts';
import type { GradeRequest, RunRequest } from '../contract/request.ts';
import { runReportSchema, type RunReport } from '../contract/run-report.ts';
import type { StaticRule } from '../contract/static-checks.ts';
import { verdictSchema, type Verdict } from '../contract/verdict.ts';
import { admit, type Admission } from './sandbox/admit.ts';
import { bundleJudge, hashModule, stopBundling, type JudgeScript } from './sandbox/bundle.ts';
import { defaultLimits, type Limits } from './sandbox/limits.ts';
import { runEnding, verdictEnding, withStaticFindings, withStaticRules, type Ending } from './sandbox/endings.ts';
import { createParser, type Parser } from './sandbox/parser.ts';
import { createPool, type PoolOutcome, type SuiteDescription } from './sandbox/pool.ts';
import { wellFormedJson } from '../contract/text/sanitise.ts';
import type { SandboxProcess } from './sandbox/sandbox-process.ts';
import { createStaticChecker, type StaticChecker } from './sandbox/static-checker.ts';
import { withTargets } from './sandbox/trials/targets.ts';
import { tryWalls } from './sandbox/trials/try-walls.ts';
import { describeWalls, type Wall } from './sandbox/walls.ts';

export { billed } from './sandbox/processor-time.ts';
export type { Wall } from './sandbox/walls.ts';

export interface Judge {
  /** Starts the sandbox processes and loads every kata's suite, so that the first submission is judged as fast as the next. */
  warm(): Promise<void>;
  /** Judges a submission. Rejects only for a kata that cannot be judged; every failure of ours is an `internal-error`. */
  grade(request: GradeRequest, onProgress?: (schedules: number, of: number) => void): Promise<Verdict>;
  /** Executes the visible scenario once. */
  run(request: RunRequest): Promise<RunReport>;
  /** What stands between a submission and this machine, as tried just now. The file that a child tries to reach is made in `folder`. */
  walls(folder?: string): Promise<Wall[]>;
  /** Ends the sandbox processes. */
  close(): Promise<void>;
}

export interface JudgeOptions {
  /** Sandbox processes, and so submissions judged at the same time. For each a parser and static checks start when they are needed. */
  children: number;
  /** Sandbox processes beyond these, which start when all others are busy. Default: none. */
  spares?: number;
  /** Takes lines for the operator: what went wrong inside, with the id that the learner sees. */
  log?: (line: string) => void;
  /** The katas that it judges: `suiteFiles()`, except in tests. */
  katas: readonly JudgedKata[];
  /** Default: `defaultLimits`. */
  limits?: Partial<Limits>;
  /**
   * A secret of the installation that goes into every seed which no request names. Without one a seed is a hash that anybody can compute who
   * has the suite: they may look for a comment that makes it a number of their choice, and hand in the answers to its schedules as a table.
   */
  seedKey?: () => Promise<Uint8Array>;
  /** Default: one of this judge's own. */
  parser?: Parser;
  /** How many submissions one warm isolate judges; with 0 there is none. Default: `submissionsPerIsolate`. */
  submissionsPerIsolate?: number;
  /** Default: `openSandboxProcess`. */
  openProcess?: () => Promise<SandboxProcess>;
}

/** One request on its way: what is known of it before the sandbox is asked. */
interface Case {
  script: JudgeScript;
  description: SuiteDescription;
  /** What is checked beside the sandbox; undefined where nothing is. */
  checker: StaticChecker | undefined;
  staticRules: readonly StaticRule[];
  /** Ids of the invariants, bonuses apart. */
  invariants: readonly string[];
  /** The suite's version, static checks included. */
  suite: string;
  seed: number;
  startedAt: number;
}

/** Makes a judge. Nothing is started before it is first used. */
export function createJudge(options: JudgeOptions): Judge {
  const { children, spares = 0, log = () => undefined, katas, seedKey } = options;
  const limits = { ...defaultLimits, ...options.limits };
  const pool = createPool(children, options.openProcess, spares, options.submissionsPerIsolate);
  const lanes = children + spares;
  const parser = options.parser ?? createParser(undefined, lanes);

  const kataOf = (slug: string): JudgedKata => {
    const kata = katas.find((one) => one.slug === slug);
    if (!kata) throw new RangeError(`There is no kata ${JSON.stringify(slug)} to judge`);
    return kata;
  };
  const checkers = new Map<string, StaticChecker>();
  const staticsOf = async (file: string) => {
    const checker = checkers.get(file) ?? createStaticChecker(file, undefined, lanes);
    checkers.set(file, checker);
    return { checker, invariants: await checker.invariants(), hash: await moduleHash(file) };
  };
  const openCase = async (kata: JudgedKata, request: RunRequest): Promise<Case> => {
    const startedAt = performance.now();
    // A process takes as long to start as the suite to be bundled. Whether the parser came up, admission finds out.
    pool.wake();
    parser.wake().catch(() => undefined);
    const script = await bundleJudge(kata.suiteFile);
    const description = await pool.describe(script);
    const statics = kata.staticFile === undefined ? undefined : await staticsOf(kata.staticFile);
    const suite = statics ? mergedHash(script.hash, statics.hash) : script.hash;
    const staticRules = statics?.invariants ?? [];
    const invariants = [...description.invariants, ...staticRules.map(({ id }) => id)];
    const seed = request.seed ?? seedOf(suite, request.source, await seedKey?.());
    return { script, description, checker: statics?.checker, staticRules, invariants, suite, seed, startedAt };
  };
  /** Admits and judges; what fails of ours on the way is an outcome, too. */
  const decide = async (
    { script, description, seed }: Case,
    { source, language }: RunRequest,
    work: { kind: 'grade'; schedules: number } | { kind: 'run' },
    stretch: number,
    onProgress?: (schedules: number, of: number) => void,
  ): Promise<{ admission: Admission; outcome?: PoolOutcome }> => {
    const admission = await admit(source, language, description.exports, parser);
    if (admission.kind === 'rejected') return { admission };
    const stretched = { ...limits, cpuMs: limits.cpuMs * stretch };
    return {
      admission,
      outcome: await pool.judge(script, { guest: admission.code, seed, limits: stretched, work }, onProgress),
    };
  };
  /** Notes a failure of ours under an id. */
  const fail = (notes: readonly string[]): Ending & { kind: 'internal-error' } => {
    const id = randomUUID();
    for (const note of notes) log(`judge ${id}: ${note}`);
    return { kind: 'internal-error', id };
  };

  return {
    async warm() {
      pool.wake();
      await pool.warm(await Promise.all(katas.map(({ suiteFile }) => bundleJudge(suiteFile))));
      await Promise.all(katas.flatMap(({ staticFile }) => (staticFile ? [staticsOf(staticFile)] : [])));
      await parser.wake();
      await stopBundling();
    },

    async grade(request, onProgress) {
      const kata = kataOf(request.kata);
      const schedules = request.schedules ?? kata.schedules;
      const startedAt = performance.now();
      let opened: Case | undefined;
      const provenance = (): Provenance => ({
        kata: kata.slug,
        suite: opened?.suite ?? '',
        seed: opened?.seed ?? request.seed ?? 0,
        schedules: 0,
        events: 0,
        elapsedMs: elapsedMs(startedAt),
        traceHash: '',
        coverage: {},
        invariants: opened?.invariants.length ?? 0,
      });
      try {
        opened = await openCase(kata, request);
        // The limit is for the kata's own number of schedules; whoever asks for more waits longer.
        const stretch = Math.max(1, schedules / kata.schedules);
        const { admission, outcome } = await decide(opened, request, { kind: 'grade', schedules }, stretch, onProgress);
        const judged = outcome?.kind === 'broken' ? fail(outcome.notes) : verdictEnding(admission, outcome, limits);
        const texts = outcome?.kind === 'concluded' ? outcome.texts : undefined;
        const statics = texts && (await opened.checker?.check({ ...request, texts }));
        const ending =
          statics?.kind === 'broken' ? fail(statics.notes) : withStaticFindings(judged, statics, opened.seed);
        const listed = withStaticRules(
          ending,
          opened.staticRules,
          statics?.kind === 'checked' ? statics.findings : null,
        );
        return verdictSchema.parse(wellFormedJson({ ...provenance(), ...listed }));
      } catch (error) {
        return { ...provenance(), ...fail([textOf(error)]) };
      }
    },

    async run(request) {
      const kata = kataOf(request.kata);
      const startedAt = performance.now();
      let opened: Case | undefined;
      const common = () => ({
        kata: kata.slug,
        seed: opened?.seed ?? request.seed ?? 0,
        elapsedMs: elapsedMs(startedAt),
        console: '',
      });
      try {
        opened = await openCase(kata, request);
        const { admission, outcome } = await decide(opened, request, { kind: 'run' }, 1);
        const ending = outcome?.kind === 'broken' ? fail(outcome.notes) : runEnding(admission, outcome, limits);
        const report = wellFormedJson({ ...common(), ...ending, console: '' });
        return runReportSchema.parse({ ...report, console: 'console' in ending ? ending.console : '' });
      } catch (error) {
        return { ...common(), ...fail([textOf(error)]) };
      }
    },

    async walls(folder) {
      const [first] = katas;
      if (!first) return [];
      const script = await bundleJudge(first.suiteFile);
      // Nothing can be made below /dev/null, so it stands in where we could make no folder.
      return withTargets(folder, async (targets) =>
        describeWalls(await pool.probe(script, targets.folder ?? '/dev/null'), await tryWalls(targets)),
      );
    },

    async close() {
      await pool.close();
      await Promise.all([...checkers.values()].map((checker) => checker.close()));
      await parser.stop();
      await stopBundling();
    },
  };
}

type Provenance = Pick<
  Verdict,
  'kata' | 'suite' | 'seed' | 'schedules' | 'events' | 'elapsedMs' | 'traceHash' | 'coverage' | 'invariants'
>;

/** The same source judged by the same suite gets the same seed, wherever the key is the same: 32 bits of their hash. */
const seedOf = (suiteHash: string, source: string, key?: Uint8Array): number =>
  (key ? createHmac('sha256', key) : createHash('sha256')).update(`${suiteHash}\n${source}`).digest().readUInt32BE(0);

const mergedHash = (...hashes: string[]): string =>
  createHash('sha256').update(hashes.join('\n')).digest('hex').slice(0, 12);

const moduleHashes = new Map<string, Promise<string>>();
/** Once per process. */
function moduleHash(file: string): Promise<string> {
  const hash = moduleHashes.get(file) ?? hashModule(file);
  moduleHashes.set(file, hash);
  hash.catch(() => moduleHashes.delete(file));
  return hash;
}

const elapsedMs = (startedAt: number): number => Math.round((performance.now() - startedAt) * 10) / 10;

const textOf = (error: unknown): string => (error instanceof Error ? String(error.stack) : String(error));
