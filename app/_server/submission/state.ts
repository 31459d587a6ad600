/**
 * The state of a submission or run, as its page receives it. Always read from the database, never from a notification.
 */
import type { z } from 'zod';
import { runStateSchema, submissionStateSchema } from '../../../contract/progress.ts';
import type { RunState, SubmissionState } from '../../../contract/progress.ts';
import { internalErrorReport, internalErrorVerdict } from '../../../contract/internal-error.ts';
import { lineSql } from '../../../contract/turns.ts';
import type { InLine } from '../../../contract/turns.ts';
import type { PrismaClient } from '../../../prisma/generated/client.ts';
import type { Run, Submission } from '../../../prisma/generated/client.ts';

type Queued = Extract<SubmissionState & RunState, { kind: 'queued' }>;

/**
 * Its place in the order in which workers take jobs. If its job is lost, it waits behind all others until a worker
 * notices.
 */
async function placeOf(database: PrismaClient, { id }: { id: string }): Promise<Queued> {
  const [place] = await database.$queryRawUnsafe<Pick<InLine, 'ahead' | 'overBudget'>[]>(
    `select coalesce(max(ahead) filter (where id = $1::uuid), count(*)::int) as ahead,
       coalesce(bool_or("overBudget") filter (where id = $1::uuid), false) as "overBudget"
     from (${lineSql}) as line`,
    id,
  );
  return { kind: 'queued', ahead: place!.ahead, ...(place!.overBudget ? { overBudget: true } : {}) };
}

/** Hides nothing: pages use `shownState`. An unreadable verdict is logged and reported as an internal error. */
export async function submissionState(database: PrismaClient, row: Submission): Promise<SubmissionState> {
  switch (row.state) {
    case 'queued':
      return placeOf(database, row);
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
export async function runState(database: PrismaClient, row: Run): Promise<RunState> {
  switch (row.state) {
    case 'queued':
      return placeOf(database, row);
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
