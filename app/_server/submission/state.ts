/** The state of a submission or run, as its page receives it. */
import type { z } from 'zod';
import { runStateSchema, submissionStateSchema, type RunState, type SubmissionState } from '#contract/job/progress.ts';
import { internalErrorReport, internalErrorVerdict } from '#contract/verdict/internal-error.ts';
import type { Run, Submission } from '#prisma/generated/client.ts';
import { placeOf } from './line.ts';

export type StateRow = Pick<Submission, 'id' | 'kata' | 'state' | 'schedulesExplored' | 'schedulesPlanned' | 'verdict'>;
export type RunRow = Pick<Run, 'id' | 'kata' | 'state' | 'report'>;

/**
 * Hides nothing: pages use `shownState`. An unreadable verdict is logged and reported as an internal error.
 * `placeSince` is for `placeOf`.
 */
export async function submissionState(row: StateRow, placeSince?: number): Promise<SubmissionState> {
  switch (row.state) {
    case 'queued':
      return placeOf(row.id, placeSince);
    case 'running':
      return { kind: 'running', schedules: row.schedulesExplored, of: row.schedulesPlanned };
    case 'done': {
      const state = submissionStateSchema.safeParse({ kind: 'done', verdict: row.verdict });
      if (state.success) return state.data;
      reportUnreadable(`verdict of submission ${row.id}`, state.error);
      return { kind: 'done', verdict: internalErrorVerdict(row) };
    }
  }
}

/** A run reports no progress. An unreadable report is logged and reported as an internal error. */
export async function runState(row: RunRow, placeSince?: number): Promise<RunState> {
  switch (row.state) {
    case 'queued':
      return placeOf(row.id, placeSince);
    case 'running':
      return { kind: 'running', schedules: 0, of: 0 };
    case 'done': {
      const state = runStateSchema.safeParse({ kind: 'done', report: row.report });
      if (state.success) return state.data;
      reportUnreadable(`report of run ${row.id}`, state.error);
      return { kind: 'done', report: internalErrorReport(row) };
    }
  }
}

function reportUnreadable(what: string, { issues }: z.ZodError): void {
  console.error(`judging: the ${what} cannot be read: ${issues[0]?.path.join('.')}: ${issues[0]?.message}`);
}
