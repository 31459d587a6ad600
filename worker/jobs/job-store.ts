/**
 * A worker's reads and writes of submissions and runs. A job's start, progress and end are one statement each, with
 * their notification. Only pages hear of them, because they give no other worker anything to do.
 */
import { pagesChannel, rejudgeWaitsMinutes, type Job, type PieceOfNews } from '#contract/job/queue.ts';
import { describedSql } from '#contract/job/turns.ts';
import { decodeText } from '#contract/text/codec.ts';
import { hourMs } from '#contract/time-units.ts';
import type { RunOutcome } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { tell } from '#domain/queue.ts';
import { sweepSpareDrafts } from '#domain/work/attempt/spare-drafts.ts';
import type { Database } from '#prisma/client.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { unfinishedJobs } from '#prisma/queue/reads.ts';
import { completingJob } from '#prisma/queue/writes.ts';
import { unlessMended } from '../katas/unless-mended.ts';

export interface JobInput extends Job {
  kata: string;
  /** Set if its attempt asks for only a part of the kata. */
  part?: string;
  language: string;
  source: string;
  /** Set if it is a replay: its `ReplayOrder`, not yet validated. */
  order?: unknown;
}

export type Finished =
  | { kind: 'submission'; id: string; verdict: Verdict }
  | { kind: 'run'; id: string; report: RunOutcome };

export interface JobStore {
  /** Marks the job's row as being judged by this worker. Returns null if the row is already done or was swept. */
  take(job: Job): Promise<JobInput | null>;
  /** Records a job's progress. Does nothing once the submission is done or another worker has it. */
  progress(job: Job, schedules: number, of: number): Promise<void>;
  /**
   * Writes the outcome unless there already is a real one, and returns whether it did. Only then is the CPU time
   * charged to the job's owner. Our own failures cost them nothing. Either way, the job leaves the queue.
   */
  finish(finished: Finished, cpuMs?: number): Promise<boolean>;
  /** Requeues the jobs that `workerId` holds, or only `job` if it is given. Returns the requeued jobs. */
  handBack(workerId: string, job?: Job): Promise<Job[]>;
  /**
   * Marks rows as queued again if their jobs are no longer in progress, as after a lapsed heartbeat. Pages then show the
   * wait, workers wake, and `sendLost` replaces a job that is missing.
   */
  handBackAbandoned(): Promise<void>;
  /** Deletes runs, worker rows and expired counts that are an hour old, and spare drafts that no attempt needs. */
  sweep(): Promise<void>;
}

const tables = { submission: Prisma.sql`"Submission"`, run: Prisma.sql`"Run"` };

const telling = (news: PieceOfNews): Prisma.Sql =>
  Prisma.sql`pg_notify(${pagesChannel}, ${JSON.stringify(news)})::text`;

/**
 * Lets a statement commit without waiting for the disk, so that it holds NOTIFY's server-wide lock only for an instant.
 * If the database crashes and forgets a start, a note of progress or a run's report, the queue delivers the job again.
 */
export const withoutFlush = Prisma.sql`set_config('synchronous_commit', 'off', true)`;

export type TakenRow = Omit<JobInput, 'id' | 'source' | 'part'> & { source: Uint8Array; fromMemory: boolean };

/** The mode of a row's attempt. For a run, that is the attempt that was open or in overtime when it was sent. */
const attemptMode = {
  submission: Prisma.sql`select mode from "Attempt" where id = "Submission"."attemptId"`,
  run: Prisma.sql`
    select case when "endedAt" is null or "end" = 'expired' or "endedAt" > "Run"."createdAt" then mode end
    from "Attempt" where "accountId" = "Run"."accountId" and kata = "Run".kata and "startedAt" <= "Run"."createdAt"
    order by number desc limit 1`,
};

/** A statement that gives the unfinished row `id` to a worker, and returns a `TakenRow`. */
export const takingRow = (kind: Job['kind'], id: Prisma.Sql, workerId: string): Prisma.Sql => Prisma.sql`
  update ${tables[kind]} set state = 'running', "workerId" = ${workerId}::uuid
    ${kind === 'submission' ? Prisma.sql`, "schedulesExplored" = 0, "schedulesPlanned" = 0` : Prisma.empty}
  where id = ${id} and state <> 'done'
  returning ${kind}::text as kind, kata, language, source,
    (${attemptMode[kind]}) is not distinct from 'from-memory' as "fromMemory",
    ${kind === 'run' ? Prisma.sql`report` : Prisma.sql`null::jsonb`} as "order",
    pg_notify(${pagesChannel}, json_build_object(
      'kind', ${kind}::text, 'id', id, 'progress', json_build_object('schedules', 0, 'of', 0))::text)::text`;

export function takenInput(id: string, { kind, kata, language, source, fromMemory, order }: TakenRow): JobInput {
  const part = fromMemory ? publicKatas.find(kata)?.fromMemory?.part : undefined;
  return {
    kind,
    id,
    kata,
    language,
    source: decodeText(source),
    ...(part !== undefined && { part }),
    ...(order !== null && { order }),
  };
}

/** Past the array's end, PostgreSQL gives null. */
const rejudgeAt = ({ kind }: Verdict): Prisma.Sql =>
  kind === 'internal-error'
    ? Prisma.sql`now() + (${rejudgeWaitsMinutes}::int[])[rejudgings + 1] * interval '1 minute'`
    : Prisma.sql`null`;

const outcomeColumns = (finished: Finished): Prisma.Sql =>
  finished.kind === 'run'
    ? Prisma.sql`report = ${JSON.stringify(finished.report)}::jsonb`
    : Prisma.sql`verdict = ${JSON.stringify(finished.verdict)}::jsonb, "rejudgeAt" = ${rejudgeAt(finished.verdict)},
        "schedulesExplored" = ${finished.verdict.schedules}::int, "judgedAt" = ${new Date()}::timestamptz`;

/** The queue may give up on a job whose worker is only waiting for the database, with a real outcome in hand. */
const replacesOurError = (finished: Finished): Prisma.Sql =>
  finished.kind === 'run'
    ? Prisma.sql`report->>'kind' = 'internal-error' and ${finished.report.kind}::text <> 'internal-error'`
    : Prisma.sql`outcome = 'internal-error' and ${finished.verdict.kind}::text <> 'internal-error'`;

/**
 * `charged` adds to the owner's CPU time for the current minute, or starts a new minute. `served` moves the group's
 * clock by the time for which the job held its slot, or by its CPU time if several threads made that longer. Its
 * counts lock the job and the owner's row before the group's, as a start does.
 */
const finishing = (finished: Finished, cpuMs: number): Prisma.Sql => Prisma.sql`
  with done as (
    update ${tables[finished.kind]} set state = 'done', "workerId" = null, ${outcomeColumns(finished)}
    where id = ${finished.id}::uuid and (state <> 'done' or ${replacesOurError(finished)}) returning "accountId"
  ), charged as (
    insert into "JudgingShare" as share ("accountId", "begunAt", "usedMs", "minuteFrom")
    select "accountId", now(), ${cpuMs}::int, now() from done where ${cpuMs}::int > 0
    on conflict ("accountId") do update set
      "usedMs" = excluded."usedMs" + case when share."minuteFrom" > now() - interval '1 minute' then share."usedMs" else 0 end,
      "minuteFrom" = case when share."minuteFrom" > now() - interval '1 minute' then share."minuteFrom" else now() end
    returning 1
  ), completed as (${completingJob(finished.id)}
  ), served as (
    update "JudgingGroup" set "servedMs" = "servedMs" + "tookMs", "jobMs" = coalesce((3 * "jobMs" + "tookMs") / 4, "tookMs")
    from (
      select "group", greatest(1000 * extract(epoch from now() - "startedAt"), ${cpuMs}::int)::float8 as "tookMs"
      from (${Prisma.raw(describedSql('select * from completed'))}) as job
    ) as job
    where name = "group" and (select count(*) from completed) + (select count(*) from charged) > 0
  )
  select ${telling({ kind: finished.kind, id: finished.id })}, ${finished.kind === 'run' ? withoutFlush : Prisma.sql`null`}
  from done`;

export function createJobStore(database: Database, ownId: string): JobStore {
  return {
    async take({ kind, id }) {
      const [row] = await database.$queryRaw<TakenRow[]>(takingRow(kind, Prisma.sql`${id}::uuid`, ownId));
      return row === undefined ? null : takenInput(id, row);
    },

    async progress({ kind, id }, schedules, of) {
      if (kind === 'run') return;
      await database.$select`
        update "Submission" set "schedulesExplored" = ${schedules}::int, "schedulesPlanned" = ${of}::int
        where id = ${id}::uuid and state = 'running' and "workerId" = ${ownId}::uuid
        returning ${telling({ kind, id, progress: { schedules, of } })}, ${withoutFlush}`;
    },

    async finish(finished, cpuMs = 0) {
      const statement = finishing(finished, Math.round(cpuMs));
      const failed = finished.kind === 'submission' && finished.verdict.kind === 'internal-error' && finished.verdict;
      const count =
        failed && failed.version !== undefined
          ? await unlessMended(database, statement, { id: finished.id, kata: failed.kata, version: failed.version })
          : (await database.$send(statement)).rows.length;
      return count > 0;
    },

    handBack: (workerId, job) =>
      database.$transaction(async (transaction) => {
        const where = { workerId, state: 'running' as const, ...(job && { id: job.id }) };
        const data = { state: 'queued' as const, workerId: null };
        const select = { id: true } as const;
        const submissions =
          job?.kind === 'run' ? [] : await transaction.submission.updateManyAndReturn({ where, data, select });
        const runs =
          job?.kind === 'submission' ? [] : await transaction.run.updateManyAndReturn({ where, data, select });
        const jobs: Job[] = [
          ...submissions.map(({ id }) => ({ kind: 'submission' as const, id })),
          ...runs.map(({ id }) => ({ kind: 'run' as const, id })),
        ];
        for (const back of jobs) await tell(transaction, back);
        return jobs;
      }),

    async handBackAbandoned() {
      const rows = await database.$select<(Job & { workerId: string })[]>`
        select kind, id, "workerId" from (
          select 'submission' as kind, id, "workerId" from "Submission" where state = 'running'
          union all select 'run', id, "workerId" from "Run" where state = 'running'
        ) as running
        where id not in (select id from (${Prisma.raw(unfinishedJobs)}) as job where "inHand")`;
      // Naming the worker spares a row that another has taken meanwhile.
      for (const { workerId, ...job } of rows) await this.handBack(workerId, job);
    },

    async sweep() {
      const hourAgo = new Date(Date.now() - hourMs);
      await database.run.deleteMany({ where: { createdAt: { lt: hourAgo } } });
      await database.worker.deleteMany({ where: { seenAt: { lt: hourAgo } } });
      // A sign-in locks several counts, so waiting for one could deadlock.
      await database.$executeRaw`
        delete from "RateLimit" where key in (
          select key from "RateLimit" where expire < ${hourAgo.getTime()}::bigint for update skip locked)`;
      await sweepSpareDrafts(database);
    },
  };
}
