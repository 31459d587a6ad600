/**
 * The commands that the sandbox process sends to the realm inside the isolate, and the replies. Both travel as JSON.
 */
import type { Game, Steered } from '#contract/game/steering.ts';
import type { CheckedSteps, Exploration, Explored, ExportKind, Missed } from '#contract/judge/judge-session.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import type { Outcome } from './outcome.ts';

/** Sent instead of a reply if the program's microtasks must run first. They run as the call returns. */
export const waiting = '';
/** The command that follows `waiting`. It is the default, because a call without arguments is cheaper. */
export const goOn = '';
/**
 * Replaces `goOn` if a microtask left a rejection unhandled, which only the host sees. The JSON of its `CrashSite`
 * follows. The realm answers with just this if the suite does not want to know, and the job then ends. isolated-vm
 * holds such a promise weakly, so a garbage collection just before it looks can hide the rejection. Many schedules
 * reach each call's failure, so that may change a counterexample, but hardly a verdict.
 */
export const rejected = '!';

/** The places in the counter that the realm shares with its process: see child/pulse.ts. */
export const pulsePlaces = { executions: 0, events: 1, recordsMib: 2 } as const;

export type RealmCommand =
  | { kind: 'describe' }
  /** Comes with the function that asks a folder kata's own suite. Its reply is that of `describe`. */
  | { kind: 'link' }
  /**
   * Comes with the program's module: evaluates it once and checks its exports. The realm keeps `consoleUnits` UTF-16
   * units of console output, and names `memoryMib` as the limit if an allocation fails. If `stepwise`, a program behind
   * a facade makes the realm wait as often as JavaScript would. For `hasRoom`, see processes/records-room.ts.
   */
  | { kind: 'open'; seed: number; consoleUnits: number; memoryMib: number; stepwise?: true; hasRoom?: boolean }
  /** Explores `count` more of the session's `schedules`. */
  | ({ kind: 'explore'; seed: number; count: number } & Exploration)
  | { kind: 'conclude' }
  /** Goes on with the command that the realm interrupted with `provisional`. */
  | { kind: 'resume' }
  | { kind: 'check-step' }
  | { kind: 'sample-step' }
  | { kind: 'run'; seed: number }
  /** Only in a browser. */
  | { kind: 'steer'; game: Game }
  /** For a job that ended in the middle of an execution: see `Program.missed`. */
  | { kind: 'missed' }
  | { kind: 'console' };

export interface SuiteDescription {
  kind: 'described';
  exports: Record<string, ExportKind>;
  rules: string[];
  /** Whether the suite may judge in a warm isolate. */
  reusable: boolean;
}

/** Any command may end the job, and then the reply is its outcome. */
export type RealmReply =
  | SuiteDescription
  /** `texts`: the values of the string exports, for static checks. */
  | { kind: 'opened'; texts: Record<string, string> }
  | ({ kind: 'advanced' } & Explored)
  /** See `Suite.open`. */
  | { kind: 'provisional'; outcome: Outcome }
  | ({ kind: 'checked' } & CheckedSteps)
  | { kind: 'sampled'; sample: Trace | undefined }
  | { kind: 'missed'; missed: Missed[] }
  | { kind: 'printed'; text: string }
  | { kind: 'steered'; steered: Steered }
  | Outcome;
