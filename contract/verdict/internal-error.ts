/**
 * The verdict for a failure of the judge itself. It says nothing about the submission, and gives an id to look up in
 * the operator's log.
 */
import type { RunReport } from './run-report.ts';
import type { Verdict } from './verdict.ts';

/** The submission's `id` also identifies the failure in the log. */
export const internalErrorVerdict = ({ id, kata }: { id: string; kata: string }): Verdict => ({
  kind: 'internal-error',
  id,
  kata,
  suite: '',
  seed: 0,
  schedules: 0,
  events: 0,
  elapsedMs: 0,
  traceHash: '',
  coverage: {},
  invariants: 0,
});

export const internalErrorReport = ({ id, kata }: { id: string; kata: string }): RunReport => ({
  kind: 'internal-error',
  id,
  kata,
  seed: 0,
  elapsedMs: 0,
  console: '',
});
