/**
 * How a job ended. The realm, the sandbox process and the pool all pass this one union on, adding members or fields but
 * renaming none, and `endingOf` turns it into a verdict or a report. Positions refer to the generated code.
 *
 * Types only, because a sandbox process cannot read contract/.
 */
import type {
  Crash,
  CrashSite,
  LocatedRemark,
  Position,
  RunResult,
  SessionResult,
} from '#contract/judge/judge-session.ts';
import type { Refusal } from '#contract/judge/program-protocol.ts';
import type { HitCount } from '#contract/judge/request.ts';
import type { resources } from '#contract/verdict/verdict.ts';

export type Outcome =
  /** The suite's own result, or a crash that the suite never saw, such as an unhandled rejection. */
  | ((Exclude<SessionResult | RunResult, { kind: 'crashed' }> | Crash) & Observations)
  /** The answer to a job with `hitsMax`. */
  | ({ kind: 'counted' } & HitCount)
  /** An export is not what the contract says. */
  | { kind: 'unfit'; message: string }
  /** The engine cannot compile something that the parser accepted, such as a malformed regular expression. */
  | ({ kind: 'uncompilable' } & CrashSite)
  /** A hosted program's own compiler or guard does not accept it. */
  | Refusal
  /** The suite cannot read the schedule that it was asked to replay. */
  | { kind: 'unplayable'; message: string }
  | FaultyKata
  /** The pool adds `endless` if it can identify the function that never returned. */
  | (Exhausted & { endless?: Endless | undefined });

/** What the sandbox saw of a submission besides the suite's result. */
interface Observations {
  /** Added by the realm if the suite returned a result. */
  remarks?: LocatedRemark[];
  /** For static checks: the suite's evidence. If a session concluded, the sandbox process adds the string exports. */
  texts?: Record<string, string>;
  /** What the submission printed. Added by the sandbox process after a run. */
  console?: string;
  /** Added by the sandbox process to the outcome of a folder kata's session. */
  suiteUse?: SuiteUse | undefined;
}

/** How a folder kata's suite fared in a job that has a verdict. */
export interface SuiteUse {
  /** How close it came to a limit on its time, which is 1. */
  share: number;
  /** Its first failure, after the submission had failed. The position is in the suite's generated code. */
  failure?: CrashSite | undefined;
}

/** A submission exceeded a limit. Every layer reports it in this shape. */
export interface Exhausted {
  kind: 'exhausted';
  resource: (typeof resources)[number];
  /** Milliseconds of CPU time, MiB of memory or KiB of output. */
  limit: number;
  /** See the verdict's field. */
  records?: true;
}

/** A folder kata's own suite failed. The position is in the suite's generated code. */
interface FaultyKata extends CrashSite {
  kind: 'kata-error';
}

/** Our own failure. The notes are for the log, never for the learner. */
export interface Broken {
  kind: 'broken';
  notes: string[];
}

/** A function in the program that never returns, and the position at which it begins. */
export interface Endless extends Position {
  /** Empty for an anonymous function. */
  name: string;
  /** The schedule in which it was running, from 1. */
  schedule: number;
}
