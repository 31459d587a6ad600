/** What every live run's result holds, as `--json` prints it. Its kinds are a verdict's. */
import type { Rejection } from '#grader/sandbox/engine.ts';

/** Ends a run at once. */
export type ProcessFailure =
  | { kind: 'crashed'; node: string; error: string; line?: number }
  | { kind: 'exhausted'; node: string; resource: 'time' | 'memory' | 'calls'; message: string }
  | { kind: 'internal-error'; message: string };

export type Outcome = { kind: 'passed' | 'failed' } | ProcessFailure | Rejection;

export interface Judged {
  /** `rule` is the id of the judge's rule that says the same. */
  violations: { rule: string; message: string }[];
}

export type Result<Findings extends Judged> = Outcome &
  Findings & {
    kata: string;
    /** Missing if no server was started. */
    server?: { name: string; version: string };
  };
