/** One live run: admit the source as the judge does, start the server, play a trial, and remove everything. */
import type { ExportKind } from '#contract/judge/judge-session.ts';
import type { SourcePositions } from '#grader/sandbox/engine.ts';
import { admit } from '#grader/sandbox/javascript/engine.ts';
import { createParser } from '#grader/sandbox/javascript/parser.ts';
import type { Judged, ProcessFailure, Outcome, Result } from './outcome.ts';
import type { LiveRequest } from './read-command.ts';
import type { Throwaway } from './servers/installed.ts';

export interface Stage {
  server: Throwaway;
  /** An admitted module. */
  code: string;
  positions: SourcePositions;
  /** Takes progress, and the solution's output. */
  tell: (line: string) => void;
  signal: AbortSignal;
}

/** What a family of katas does with a solution and a server. */
export interface Trial<Findings extends Judged> {
  exports: Record<string, ExportKind>;
  /** Such as `three nodes`. */
  processes: string;
  /** Resolves with undefined if no failure ended it. */
  play(stage: Stage): Promise<ProcessFailure | undefined>;
  /** Of as much as has been played. */
  findings(): Findings;
  text(result: Result<Findings>, colours: boolean): string;
  /** Serves the user after the trial, until the signal aborts. */
  keep?(stage: Stage): Promise<void>;
  /** Resolves once its processes are gone. */
  remove(): Promise<unknown>;
}

/** Publishes exactly one result, unless `signal` aborts first, in which case it rejects. */
export async function runLive<Findings extends Judged>(
  { kata, language, source, installed, keep }: LiveRequest,
  trial: Trial<Findings>,
  { tell, signal, publish }: Pick<Stage, 'tell' | 'signal'> & { publish: (result: Result<Findings>) => void },
): Promise<Outcome['kind']> {
  let stage: Stage | undefined;

  async function play(): Promise<Outcome> {
    const parser = createParser();
    const admission = await admit(source, language, trial.exports, parser).finally(() => parser.stop());
    if (admission.kind === 'rejected') return admission;
    tell('This runs the file without a sandbox, with your own rights. Run only code that you trust.');
    tell(`Starting ${installed.name} on 127.0.0.1, and ${trial.processes} …`);
    stage = { ...admission, server: await installed.start(signal), tell, signal };
    const failure = await trial.play(stage);
    // A solution may well throw if its server dies, which is our failure.
    if (failure && failure.kind !== 'exhausted') await stage.server.answers(signal);
    return failure ?? { kind: 'passed' };
  }

  try {
    const played = await play().catch(({ message }: Error): Outcome => ({ kind: 'internal-error', message }));
    signal.throwIfAborted();
    const findings = trial.findings();
    const outcome: Outcome = played.kind === 'passed' && findings.violations.length > 0 ? { kind: 'failed' } : played;
    publish({
      ...outcome,
      kata,
      server: stage && { name: installed.name, version: stage.server.version },
      ...findings,
    });
    if (keep && stage && outcome.kind !== 'internal-error') await trial.keep?.(stage);
    return outcome.kind;
  } catch (error) {
    signal.throwIfAborted();
    tell(`Cannot go on. ${(error as Error).message}`);
    return 'internal-error';
  } finally {
    await trial.remove();
    await stage?.server.remove();
  }
}
