/**
 * Judges a program on this machine, in any language, with no sandbox. Only the `grade` command may call this: it runs
 * a shell command.
 */
import { randomUUID } from 'node:crypto';
import { type JudgedKata, narrowedTo } from '#contract/judge/judged-kata.ts';
import type { GradeRequest } from '#contract/judge/request.ts';
import type { StaticRule } from '#contract/judge/static-checks.ts';
import type { LocalLanguage } from '#contract/language/local-languages.ts';
import type { Wording } from '#contract/language/vocabulary.ts';
import { printable } from '#contract/text/sanitise.ts';
import { internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import { CannotReplay } from '#contract/verdict/replay.ts';
import { type Verdict, verdictSchema } from '#contract/verdict/verdict.ts';
import { inLanguage } from '../in-language.ts';
import { asVerdict, mergedHash, seedOf } from '../job.ts';
import { type JudgeScript, stopBundling } from '../sandbox/bundle.ts';
import type { Job } from '../sandbox/child-protocol.ts';
import { type Ending, endingOf } from '../sandbox/endings.ts';
import type { SourcePositions } from '../sandbox/engine.ts';
import { sharedParser } from '../sandbox/javascript/parser.ts';
import { defaultLimits } from '../sandbox/limits.ts';
import type { Outcome } from '../sandbox/outcome.ts';
import { cutShort } from '../sandbox/processes/cut-short.ts';
import type { SuiteDescription } from '../sandbox/realm-protocol.ts';
import { BrokenKata, kataScriptOf } from '../kata-script.ts';
import { driverTroubleText, stoppedLine } from './driver-trouble.ts';
import { defaultTimeouts } from './protocol.ts';
import { enterRealm } from './realm.ts';
import { type TaskResult, type RunTask, type TaskRunnerOptions, withTaskRunner } from './task-runner.ts';
import { loadStatics } from './statics.ts';
import { findExtra, findUnsteadiness, type Found } from './steadiness.ts';
import { troubleText } from './trouble-text.ts';

export interface ProgramRequest extends Pick<GradeRequest, 'part' | 'seed' | 'schedules' | 'replay'> {
  /** It must have a facade. */
  kata: JudgedKata;
  /** For `/bin/sh`. */
  command: string;
  /** The protocol's words for the judge's sentences. */
  wording: Wording;
  /** Set if one of our drivers runs the learner's `source`, which then determines the seed. The verdict has steps. */
  driver?: { language: LocalLanguage; source: string } | undefined;
}

export interface ProgramResult {
  verdict: Verdict;
  /** The rules about a source's text. The verdict lists them as not reached. */
  unchecked: readonly StaticRule[];
  /** The end of what the program wrote to its standard error. */
  stderr: string;
}

type Options = Partial<Pick<TaskRunnerOptions, 'timeouts' | 'signal' | 'onProgress'>>;

/** A program that breaks the protocol has `crashed`. Rejects for an unplayable replay, a stop and our own failures. */
export async function gradeProgram(request: ProgramRequest, options: Options = {}): Promise<ProgramResult> {
  try {
    return await judged(request, options);
  } catch (error) {
    if (!(error instanceof BrokenKata)) throw error;
    const failed = internalErrorVerdict({ id: randomUUID(), kata: request.kata.slug });
    return { verdict: verdictSchema.parse({ ...failed, kataError: error.failure }), unchecked: [], stderr: '' };
  }
}

async function judged(request: ProgramRequest, options: Options): Promise<ProgramResult> {
  const startedAt = performance.now();
  const kata = narrowedTo(request.part, request.kata);
  const { part, command, wording, driver, replay, schedules = kata.schedules } = request;
  const { timeouts = defaultTimeouts } = options;
  const [{ script, blame }, statics] = await Promise.all([kataScriptOf(kata, sharedParser), loadStatics(kata)]).finally(
    () => Promise.all([stopBundling(), sharedParser.stop()]),
  );
  // It is JavaScript's version, because no engine of ours takes part.
  const suite = statics.hash === undefined ? script.hash : mergedHash(script.hash, statics.hash);
  const seed = request.seed ?? replay?.seed ?? seedOf(suite, driver?.source ?? command);
  const search = { schedules, budgeted: request.schedules === undefined, replay };
  const job = statics.jobFor({ kind: 'grade', ...search, checksSteps: driver !== undefined });

  const running = { ...options, kata: kata.slug, command, timeouts, hostsIsolate: script.suite !== undefined };
  const explain: Explain = (found) =>
    driver ? driverTroubleText(found, timeouts, driver.language) : troubleText(found, timeouts);
  const finished = await withTaskRunner(running, async (runTask) => {
    const judged = await judgeSteadily(runTask, { script, seed, job }, explain);
    return { ...judged, line: driver && judged.kind === 'trouble' ? await findLine(runTask, judged) : undefined };
  });
  let ending: Ending;
  if (finished.kind === 'trouble') ending = { kind: 'crashed', error: explain(finished), line: finished.line };
  else if (finished.result.kind === 'kata-error') throw blame(finished.result);
  else if (finished.result.kind === 'unplayable') throw new CannotReplay(printable(finished.result.message, 500));
  else
    ending = await statics.check(
      endingOf(finished.result, positionsIn(wording), defaultLimits),
      finished.result,
      seed,
      replay,
    );

  const { rules } = enterRealm(script.code)({ kind: 'describe' }) as SuiteDescription;
  const provenance = {
    kata: kata.slug,
    ...(part !== undefined && { part }),
    suite,
    seed,
    schedules: 0,
    events: 0,
    traceHash: '',
    coverage: {},
    elapsedMs: Math.round(performance.now() - startedAt),
    invariants: rules.length + statics.rules.length,
  };
  const verdict = asVerdict.ended(provenance, ending);
  return {
    verdict: finished.kind === 'trouble' ? verdict : inLanguage(verdict, wording),
    unchecked: statics.rules.filter(({ readsSource }) => readsSource),
    stderr: finished.exit.stderr,
  };
}

type Explain = (found: Found) => string;

/** The outcome counts only if the program can repeat it. */
async function judgeSteadily(
  runTask: RunTask,
  task: { script: JudgeScript; seed: number; job: Job },
  explain: Explain,
): Promise<TaskResult<Outcome>> {
  const finished = keepingVerdict(await runTask('judge', task), explain);
  if (finished.kind === 'trouble' && finished.trouble.kind !== 'extra') return finished;
  if (finished.kind === 'result' && finished.result.kind === 'kata-error') return finished;
  const found = await (finished.kind === 'trouble' ? findExtra(runTask) : findUnsteadiness(runTask));
  return found ? { ...found, kind: 'trouble' } : finished;
}

async function findLine(runTask: RunTask, { difference, exit }: Found): Promise<number | undefined> {
  if (!difference) return Number(stoppedLine.exec(exit.stderr)?.[1]) || undefined;
  const found = await runTask('findLine', difference);
  return found.kind === 'result' ? found.result : undefined;
}

/** A line too many shifts all later ones to other events, so no verdict survives that. */
function keepingVerdict(finished: TaskResult<Outcome>, explain: Explain): TaskResult<Outcome> {
  const { settled, exit } = finished;
  if (!settled || (finished.kind === 'trouble' && finished.trouble.kind === 'extra')) return finished;
  const ended: Outcome = finished.kind === 'result' ? finished.result : { kind: 'crashed', error: explain(finished) };
  const kept = cutShort(settled, ended);
  return kept ? { kind: 'result', result: kept, exit } : finished;
}

/** A line is the program's own word. A function is named after the event that stands for it: `start()` is `boot`. */
const positionsIn = ({ sentences }: Wording): SourcePositions => ({
  original: (line, column) => ({ line, column }),
  definitionOf: () => undefined,
  rewrite: (text) => text,
  nameOf: (name) => sentences[`${name}()`] ?? name,
});
