/**
 * One job inside the judge: prepare the suite, admit the source, execute it, run the static checks, give the result.
 *
 * To execute it, sandbox/processes/pool.ts sends it to a confined process, which runs sandbox/child/child.ts. Inside
 * that process's isolate, sandbox/realm/main.ts loads it, and kit/session.ts plays the kata's schedules on it.
 */
import { createHash, createHmac, randomUUID } from 'node:crypto';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import type { HitCount, OnSuiteReport, RunRequest } from '#contract/judge/request.ts';
import type { StaticRule } from '#contract/judge/static-checks.ts';
import type { Language } from '#contract/language/languages.ts';
import { printable, wellFormedJson } from '#contract/text/sanitise.ts';
import { CannotReplay } from '#contract/verdict/replay.ts';
import { runReportSchema, type RunReport } from '#contract/verdict/run-report.ts';
import { type KataFailure, verdictSchema, type Verdict } from '#contract/verdict/verdict.ts';
import type { Job } from './sandbox/child-protocol.ts';
import { endingOf, type Ending, type Provenance } from './sandbox/endings.ts';
import type { Engine } from './sandbox/engine.ts';
import type { Limits } from './sandbox/limits.ts';
import type { Broken } from './sandbox/outcome.ts';
import type { Pool } from './sandbox/processes/pool.ts';
import type { OnProgress } from './sandbox/processes/sandbox-process.ts';
import type { SuiteDescription } from './sandbox/realm-protocol.ts';
import { BrokenKata, type KataScript } from './kata-script.ts';
import type { StaticChecker } from './sandbox/static-checks/static-checker.ts';
import { asReplay, withStaticFindings, withStaticRules } from './sandbox/static-checks/static-findings.ts';

/** The parts of a judge that all its jobs share. */
export interface JobContext {
  pool: Pool;
  engineOf: (language: Language) => Engine;
  scriptOf: (kata: JudgedKata) => Promise<KataScript>;
  /** Loads the static checks in a kata's `staticFile`. */
  staticsOf: (file: string) => Promise<Statics>;
  limits: Limits;
  seedKey: (() => Promise<Uint8Array>) | undefined;
  log: (line: string) => void;
  /** See `JudgeOptions`. */
  forAuthor: boolean;
}

interface Statics {
  checker: StaticChecker;
  rules: readonly StaticRule[];
  hash: string;
}

interface JobRequest extends Omit<RunRequest, 'kata'> {
  kata: JudgedKata;
  job: Job;
  onProgress?: OnProgress;
  onSuiteReport?: OnSuiteReport | undefined;
}

/** What the judge knows about a job before it admits the source. */
interface PreparedJob extends KataScript {
  description: SuiteDescription;
  statics: Statics | undefined;
  /** How many rules there are, including static ones and excluding bonuses. */
  ruleCount: number;
  /** The suite's version, the static checks and the engine included. */
  suite: string;
  seed: number;
}

/** How to present a job's result. */
interface Format<Result> {
  /** Sanitises and validates. Throws if the ending does not suit this kind of job. */
  ended(provenance: Provenance, ending: Ending): Result;
  /** Presents our own failure, and never throws. */
  failed(provenance: Provenance, failure: { id: string; kataError?: KataFailure }): Result;
}

export const asVerdict: Format<Verdict> = {
  ended: (provenance, ending) => verdictSchema.parse(wellFormedJson({ ...provenance, ...ending })),
  failed: (provenance, failure) => ({ ...provenance, kind: 'internal-error', ...failure }),
};

export const asReport: Format<RunReport> = {
  // The console output is already sanitised, and may be longer than other strings.
  ended: (provenance, { console = '', ...ending }) =>
    runReportSchema.parse({ ...wellFormedJson({ ...provenance, ...ending }), console }),
  failed: ({ kata, seed, elapsedMs }, failure) => ({
    kata,
    seed,
    elapsedMs,
    console: '',
    kind: 'internal-error',
    ...failure,
  }),
};

const refusalUnitsMax = 500;

/** How a suite failed may give its rules away. */
export const neutralFailure: KataFailure = { message: 'This kata’s own suite failed. Your code is not at fault.' };

/** Takes a job to its result. Rejects only for an unplayable replay; our own failures are logged under an id. */
export async function carryOut<Result>(
  request: JobRequest,
  format: Format<Result>,
  context: JobContext,
): Promise<Result> {
  const startedAt = performance.now();
  let prepared: PreparedJob | undefined;
  const provenance = (): Provenance => ({
    kata: request.kata.slug,
    ...(request.part !== undefined && { part: request.part }),
    suite: prepared?.suite ?? '',
    seed: prepared?.seed ?? request.seed ?? 0,
    schedules: 0,
    events: 0,
    elapsedMs: Math.round((performance.now() - startedAt) * 10) / 10,
    traceHash: '',
    coverage: {},
    invariants: prepared?.ruleCount ?? 0,
  });
  const fail = (notes: readonly string[], kataError?: KataFailure): Result => {
    const id = randomUUID();
    for (const note of notes) context.log(`judge ${id}: ${note}`);
    return format.failed(provenance(), { id, ...(kataError && { kataError }) });
  };
  try {
    prepared = await prepare(request, context);
    const ending = await decide(request, prepared, context);
    return ending.kind === 'broken' ? fail(ending.notes) : format.ended(provenance(), ending);
  } catch (error) {
    if (error instanceof CannotReplay) throw error;
    if (error instanceof BrokenKata)
      return context.forAuthor
        ? fail([], error.failure)
        : fail([`${request.kata.slug}: ${error.message}`], neutralFailure);
    return fail([String(error instanceof Error ? error.stack : error)]);
  }
}

/** Plays a job with `hitsMax`. Undefined if it ends otherwise, as at a limit. */
export async function countHits(request: JobRequest, context: JobContext): Promise<HitCount | undefined> {
  const { kata, language, source, job } = request;
  const { script, description, seed } = await prepare(request, context);
  const engine = context.engineOf(language);
  const admission = await engine.admit({ kata, language, source, exports: description.exports });
  if (admission.kind === 'rejected') return undefined;
  const limits = stretchedLimits({ ...context.limits, cpuFactor: engine.cpuFactor }, kata, job);
  const outcome = await context.pool.judge(script, { program: admission.program, seed, limits, job });
  return outcome.kind === 'counted' ? { hits: outcome.hits, share: outcome.share } : undefined;
}

async function prepare(request: JobRequest, context: JobContext): Promise<PreparedJob> {
  const { pool, engineOf, scriptOf, staticsOf, seedKey } = context;
  const { staticFile } = request.kata;
  // Starting a process takes as long as bundling the suite, so do both at once.
  pool.wake();
  const [{ script, blame }, version] = await Promise.all([
    scriptOf(request.kata),
    engineOf(request.language).versionFor(request.kata),
  ]);
  const description = await pool.describe(script);
  const statics = staticFile === undefined ? undefined : await staticsOf(staticFile);
  const others = [statics?.hash, version].filter((hash) => hash !== undefined);
  const suite = others.length > 0 ? mergedHash(script.hash, ...others) : script.hash;
  const ruleCount = description.rules.length + (statics?.rules.length ?? 0);
  const seed = request.seed ?? seedOf(suite, request.source, await seedKey?.());
  return { script, blame, description, statics, ruleCount, suite, seed };
}

async function decide(
  { kata, language, source, job: asked, onProgress, onSuiteReport }: JobRequest,
  { script, blame, description, statics, seed }: PreparedJob,
  { pool, engineOf, limits, log, forAuthor }: JobContext,
): Promise<Ending | Broken> {
  const engine = engineOf(language);
  const admission = await engine.admit({ kata, language, source, exports: description.exports });
  if (admission.kind === 'rejected') return admission;

  const job = isStaticReplay(asked, statics) ? { kind: 'grade' as const, schedules: 1 } : asked;
  const stretched = stretchedLimits({ ...limits, cpuFactor: engine.cpuFactor }, kata, job);
  const outcome = await pool.judge(script, { program: admission.program, seed, limits: stretched, job }, onProgress);
  if (outcome.kind === 'broken') return outcome;
  if (outcome.kind === 'kata-error') throw blame(outcome);
  if (outcome.kind === 'unplayable' && job.kind === 'grade' && job.replay)
    throw new CannotReplay(printable(outcome.message, refusalUnitsMax));
  if ('suiteUse' in outcome && outcome.suiteUse) {
    const { share, failure } = outcome.suiteUse;
    const broken = failure && blame(failure);
    if (broken && !forAuthor) log(`judge: ${kata.slug}: ${broken.message}`);
    onSuiteReport?.({ share, failure: broken?.failure });
  }
  const ending = endingOf(outcome, admission.positions, stretched);
  if (ending.kind === 'rejected' && engine.explain) return engine.explain(ending, source);
  if (!statics) return ending;

  const texts = 'texts' in outcome ? outcome.texts : undefined;
  const checked = texts && (await statics.checker.check({ language, source, formatted: admission.formatted, texts }));
  if (checked?.kind === 'broken') return checked;
  const findings = checked?.kind === 'checked' ? checked.findings : null;
  const whole = withStaticRules(withStaticFindings(ending, checked, seed), statics.rules, findings);
  return asked.kind === 'grade' && asked.replay ? asReplay(whole, asked.replay.invariant) : whole;
}

/** The time limit is meant for a usual number of schedules, so it grows if the job plays more. */
function stretchedLimits(limits: Limits, kata: JudgedKata, job: Job): Limits {
  if (job.kind === 'run') return limits;
  if (kata.folder) return { ...limits, earningExecutions: Math.max(job.schedules, kata.schedules) };
  return { ...limits, cpuMs: limits.cpuMs * Math.max(1, job.schedules / kata.schedules) };
}

/** A static rule's violation has no schedule, so replaying it means checking the source again. */
const isStaticReplay = (job: Job, statics: Statics | undefined): boolean =>
  job.kind === 'grade' && (statics?.rules ?? []).some(({ id }) => id === job.replay?.invariant);

/** 32 bits of a hash, so under one key the same source and suite always get the same seed. */
export const seedOf = (suiteHash: string, source: string, key?: Uint8Array): number =>
  (key ? createHmac('sha256', key) : createHash('sha256')).update(`${suiteHash}\n${source}`).digest().readUInt32BE(0);

export const mergedHash = (...hashes: string[]): string =>
  createHash('sha256').update(hashes.join('\n')).digest('hex').slice(0, 12);
