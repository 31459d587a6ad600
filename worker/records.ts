/** What a worker reads and writes of submissions and runs. Every change of state and the news of it are one transaction. */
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
  /** Marks the job's row as being judged by this worker. null: nothing is left to do, it is done or was swept. */
  take(job: JudgingJob): Promise<JobInput | null>;
  /** Says how far the judging has come; nothing once another worker has the submission, or it is done. */
  progress(job: JudgingJob, schedules: number, of: number): Promise<void>;
  /**
   * Writes the outcome unless there is one: the first stays. Returns whether this one was written. Only then does the processor time that it
   * took count for whoever's work it is; a failure of ours took them none.
   */
  finish(finished: Finished, cpuMs?: number): Promise<boolean>;
  /** Puts what `workerId` has in hand back among the waiting; `job` alone if it is named. Returns what was put back. */
  handBack(workerId: string, job?: JudgingJob): Promise<JudgingJob[]>;
  /** The workers, this one apart, that have something in hand. */
  othersAtWork(): Promise<string[]>;
  /** Deletes runs and traces of workers that are an hour old. */
  sweep(): Promise<void>;
}

const hourMs = 3_600_000;
const inputFields = { kata: true, language: true, source: true } as const;
const unfinished = { state: { not: 'done' as const } };

export function createRecords(database: PrismaClient, ownId: string): Records {
  /** Runs `change` and, if it changed anything, tells of it. */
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

/** Adds to what somebody's work took in the current minute, or begins a new one. */
const charge = (transaction: Prisma.TransactionClient, accountId: string, cpuMs: number): Promise<number> =>
  transaction.$executeRaw`
    insert into "JudgingShare" as share ("accountId", "begunAt", "usedMs", "minuteFrom")
    values (${accountId}::uuid, now(), ${cpuMs}, now())
    on conflict ("accountId") do update set
      "usedMs" = excluded."usedMs" + case when share."minuteFrom" > now() - interval '1 minute' then share."usedMs" else 0 end,
      "minuteFrom" = case when share."minuteFrom" > now() - interval '1 minute' then share."minuteFrom" else now() end`;
