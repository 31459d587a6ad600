/**
 * A worker's reads and writes of submissions and runs. Each state change and its notification share one transaction.
 */
import { decodeText } from '../contract/text/codec.ts';
import type { Prisma, PrismaClient } from '../prisma/generated/client.ts';
import type { JudgingJob } from '../contract/queue.ts';
import type { RunReport } from '../contract/run-report.ts';
import type { Verdict } from '../contract/verdict.ts';
import { tell } from '../records/queue.ts';

export interface JobInput {
  kata: string;
  language: string;
  source: string;
}

export type Finished =
  { kind: 'submission'; id: string; verdict: Verdict } | { kind: 'run'; id: string; report: RunReport };

export interface Records {
  /** Marks the job's row as being judged by this worker. Returns null if the row is already done or was swept. */
  take(job: JudgingJob): Promise<JobInput | null>;
  /** Records a job's progress. Does nothing once the submission is done or another worker has it. */
  progress(job: JudgingJob, schedules: number, of: number): Promise<void>;
  /**
   * Writes the outcome unless there already is one, and returns whether it did. Only then is the CPU time charged to
   * the job's owner. Our own failures cost them nothing.
   */
  finish(finished: Finished, cpuMs?: number): Promise<boolean>;
  /** Requeues the jobs that `workerId` holds, or only `job` if it is given. Returns the requeued jobs. */
  handBack(workerId: string, job?: JudgingJob): Promise<JudgingJob[]>;
  /** The ids of the other workers that hold a job. */
  othersAtWork(): Promise<string[]>;
  /** Deletes runs and worker rows that are an hour old. */
  sweep(): Promise<void>;
}

const hourMs = 3_600_000;
const inputFields = { kata: true, language: true, source: true } as const;
const unfinished = { state: { not: 'done' as const } };

export function createRecords(database: PrismaClient, ownId: string): Records {
  /** Runs `change`, and sends a notification if it changed anything. */
  const changing = (job: JudgingJob, change: (transaction: Prisma.TransactionClient) => Promise<{ count: number }>) =>
    database.$transaction(async (transaction) => {
      const { count } = await change(transaction);
      if (count > 0) await tell(transaction, { kind: job.kind, id: job.id });
      return count > 0;
    });

  return {
    async take(job) {
      const where = { id: job.id, ...unfinished };
      const data = { state: 'running' as const, workerId: ownId };
      const rows = await database.$transaction(async (transaction) => {
        const taken =
          job.kind === 'submission'
            ? await transaction.submission.updateManyAndReturn({
                where,
                data: { ...data, schedulesExplored: 0, schedulesPlanned: 0 },
                select: inputFields,
              })
            : await transaction.run.updateManyAndReturn({ where, data, select: inputFields });
        if (taken.length > 0) await tell(transaction, job);
        return taken;
      });
      const row = rows[0];
      return row === undefined ? null : { ...row, source: decodeText(row.source) };
    },

    async progress(job, schedules, of) {
      if (job.kind === 'run') return;
      await changing(job, (transaction) =>
        transaction.submission.updateMany({
          where: { id: job.id, state: 'running', workerId: ownId },
          data: { schedulesExplored: schedules, schedulesPlanned: of },
        }),
      );
    },

    finish: (finished, cpuMs = 0) =>
      changing(finished, async (transaction) => {
        const where = { id: finished.id, ...unfinished };
        const done = { state: 'done' as const, workerId: null };
        const select = { accountId: true } as const;
        const rows =
          finished.kind === 'submission'
            ? await transaction.submission.updateManyAndReturn({
                where,
                data: {
                  ...done,
                  verdict: finished.verdict as Prisma.InputJsonObject,
                  schedulesExplored: finished.verdict.schedules,
                  judgedAt: new Date(),
                },
                select,
              })
            : await transaction.run.updateManyAndReturn({
                where,
                data: { ...done, report: finished.report as Prisma.InputJsonObject },
                select,
              });
        for (const { accountId } of rows) if (cpuMs > 0) await charge(transaction, accountId, Math.round(cpuMs));
        return { count: rows.length };
      }),

    handBack: (workerId, job) =>
      database.$transaction(async (transaction) => {
        const where = { workerId, state: 'running' as const, ...(job && { id: job.id }) };
        const data = { state: 'queued' as const, workerId: null };
        const select = { id: true } as const;
        const submissions =
          job?.kind === 'run' ? [] : await transaction.submission.updateManyAndReturn({ where, data, select });
        const runs =
          job?.kind === 'submission' ? [] : await transaction.run.updateManyAndReturn({ where, data, select });
        const jobs: JudgingJob[] = [
          ...submissions.map(({ id }) => ({ kind: 'submission' as const, id })),
          ...runs.map(({ id }) => ({ kind: 'run' as const, id })),
        ];
        for (const back of jobs) await tell(transaction, back);
        return jobs;
      }),

    async othersAtWork() {
      const where = { state: 'running' as const, workerId: { not: ownId } };
      const select = { workerId: true } as const;
      const rows = [
        ...(await database.submission.findMany({ where, select, distinct: 'workerId' })),
        ...(await database.run.findMany({ where, select, distinct: 'workerId' })),
      ];
      return [...new Set(rows.flatMap(({ workerId }) => workerId ?? []))];
    },

    async sweep() {
      const hourAgo = new Date(Date.now() - hourMs);
      await database.run.deleteMany({ where: { createdAt: { lt: hourAgo } } });
      await database.worker.deleteMany({ where: { seenAt: { lt: hourAgo } } });
    },
  };
}

/** Adds to an account's CPU time for the current minute, or starts a new minute. */
const charge = (transaction: Prisma.TransactionClient, accountId: string, cpuMs: number): Promise<number> =>
  transaction.$executeRaw`
    insert into "JudgingShare" as share ("accountId", "begunAt", "usedMs", "minuteFrom")
    values (${accountId}::uuid, now(), ${cpuMs}, now())
    on conflict ("accountId") do update set
      "usedMs" = excluded."usedMs" + case when share."minuteFrom" > now() - interval '1 minute' then share."usedMs" else 0 end,
      "minuteFrom" = case when share."minuteFrom" > now() - interval '1 minute' then share."minuteFrom" else now() end`;
