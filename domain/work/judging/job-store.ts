/**
 * A worker's reads and writes of submissions and runs. A job's start, progress and end are one statement each, with
 * their notification. Only pages hear of them, because they give no other worker anything to do.
 */
import { pagesChannel, rejudgeWaitsMinutes, type Job, type PieceOfNews } from '#contract/job/queue.ts';
import { decodeText } from '#contract/text/codec.ts';
import { hourMs } from '#contract/time-units.ts';
import type { RunOutcome } from '#contract/verdict/run-report.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { versionFor } from '#domain/kata/own-rows.ts';
import { tell } from '#domain/queue.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { unfinishedJobs } from '#prisma/queue/reads.ts';
import { completingJob } from '#prisma/queue/writes.ts';
import type { Unrestricted } from '../access/reader.ts';
import { sweepSpareDrafts } from '../attempt/spare-drafts.ts';
import { describedSql } from '../queue/turns.ts';
import { verdictColumns } from '../submission/comparison.ts';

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

const tables = { submission: Prisma.sql`"Submission"`, run: Prisma.sql`"Run"`, inspection: Prisma.sql`"Inspection"` };
type Kind = keyof typeof tables;

const telling = (news: PieceOfNews): Prisma.Sql =>
  Prisma.sql`pg_notify(${pagesChannel}, ${JSON.stringify(news)})::text`;

/**
 * Lets a statement commit without waiting for the disk, so that it holds NOTIFY's server-wide lock only for an instant.
 * If the database crashes and forgets a start, a note of progress or a run's report, the queue delivers the job again.
 */
export const withoutFlush = Prisma.sql`set_config('synchronous_commit', 'off', true)`;

export type TakenRow = Omit<JobInput, 'id' | 'source' | 'part'> & { source: Uint8Array; fromMemory: boolean };

/**
 * Selects a column of the attempt of a row in `kind`'s table. A run's or an inspection's is the attempt that was open or
 * in overtime when it was sent, if there was one.
 */
function attemptColumn(kind: Kind, name: 'mode' | 'contract'): Prisma.Sql {
  const row = tables[kind];
  const column = Prisma.raw(name);
  if (kind === 'submission') return Prisma.sql`select ${column} from "Attempt" where id = ${row}."attemptId"`;
  const sentAt = kind === 'run' ? Prisma.sql`${row}."createdAt"` : Prisma.sql`now()`;
  return Prisma.sql`
    select case when "endedAt" is null or "end" = 'expired' or "endedAt" > ${sentAt} then ${column} end
    from "Attempt" where "accountId" = ${row}."accountId" and kata = ${row}.kata and "startedAt" <= ${sentAt}
    order by number desc limit 1`;
}

export interface JudgedWork {
  kind: Kind;
  id: string;
  kata: string;
}

/** The number of the version that judges work on an own kata. Throws if the kata is gone. */
export async function selectJudgingVersion(worker: Unrestricted, { kind, id, kata }: JudgedWork): Promise<number> {
  const contract = Prisma.sql`(select (${attemptColumn(kind, 'contract')}) from ${tables[kind]} where id = ${id}::uuid)`;
  const [row] = await worker.database.$queryRaw<{ version: number }[]>`
    select ${versionFor(contract)} as version from "OwnKata" k where slug = ${kata} and version is not null`;
  if (row === undefined) throw new Error(`The kata ${kata} no longer exists.`);
  return row.version;
}

/** A statement that gives the unfinished row `id` to a worker, and returns a `TakenRow`. */
export const takingRow = (kind: Job['kind'], id: Prisma.Sql, workerId: string): Prisma.Sql => Prisma.sql`
  update ${tables[kind]} set state = 'running', "workerId" = ${workerId}::uuid
    ${kind === 'submission' ? Prisma.sql`, "schedulesExplored" = 0, "schedulesPlanned" = 0` : Prisma.empty}
  where id = ${id} and state <> 'done'
  returning ${kind}::text as kind, kata, language, source,
    (${attemptColumn(kind, 'mode')}) is not distinct from 'from-memory' as "fromMemory",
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

const outcomeColumns = async (worker: Unrestricted, finished: Finished): Promise<Prisma.Sql> =>
  finished.kind === 'run'
    ? Prisma.sql`report = ${JSON.stringify(finished.report)}::jsonb`
    : Prisma.sql`"rejudgeAt" = ${rejudgeAt(finished.verdict)},
        "schedulesExplored" = ${finished.verdict.schedules}::int, "judgedAt" = ${new Date()}::timestamptz,
        ${await verdictColumns(worker, finished.id, finished.verdict)}`;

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
const finishing = (finished: Finished, outcome: Prisma.Sql, cpuMs: number): Prisma.Sql => Prisma.sql`
  with done as (
    update ${tables[finished.kind]} set state = 'done', "workerId" = null, ${outcome}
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

/**
 * A new version of an own kata sends the finished internal errors back to the judge, and this covers one that finishes
 * after it. If a later version would now judge the submission, that gets it at once, with all its tries.
 */
async function finishUnlessMended(
  transaction: Prisma.TransactionClient,
  statement: Prisma.Sql,
  id: string,
  { kata, version }: Verdict,
): Promise<number> {
  // `addVersion` locks this row too, so either it sees our error, or we see its version.
  await transaction.$executeRaw`select from "OwnKata" where slug = ${kata} for key share`;
  const count = await transaction.$executeRaw(statement);
  await transaction.$executeRaw`
    update "Submission" s set "rejudgeAt" = now(), rejudgings = 0 from "Attempt" a
    where s.id = ${id}::uuid and s.outcome = 'internal-error' and a.id = s."attemptId" and exists (
      select from "KataVersion" where kata = ${kata} and contract = a.contract and number > ${version}::int)`;
  return count;
}

export type JobStore = ReturnType<typeof createJobStore>;

export function createJobStore(worker: Unrestricted, ownId: string) {
  const { database } = worker;
  return {
    /** Marks the job's row as being judged by this worker. Returns null if the row is already done or was swept. */
    async take({ kind, id }: Job): Promise<JobInput | null> {
      const [row] = await database.$queryRaw<TakenRow[]>(takingRow(kind, Prisma.sql`${id}::uuid`, ownId));
      return row === undefined ? null : takenInput(id, row);
    },

    /** Does nothing once the submission is done or another worker has it. */
    async progress({ kind, id }: Job, schedules: number, of: number): Promise<void> {
      if (kind === 'run') return;
      await worker.select`
        update "Submission" set "schedulesExplored" = ${schedules}::int, "schedulesPlanned" = ${of}::int
        where id = ${id}::uuid and state = 'running' and "workerId" = ${ownId}::uuid
        returning ${telling({ kind, id, progress: { schedules, of } })}, ${withoutFlush}`;
    },

    /**
     * Writes the outcome unless there already is a real one, and returns whether it did. Only then is the CPU time
     * charged to the job's owner. Our own failures cost them nothing. Either way, the job leaves the queue.
     */
    async finish(finished: Finished, cpuMs = 0): Promise<boolean> {
      const statement = finishing(finished, await outcomeColumns(worker, finished), Math.round(cpuMs));
      const failed = finished.kind === 'submission' && finished.verdict.kind === 'internal-error' && finished.verdict;
      const count =
        failed && failed.version !== undefined
          ? await database.$transaction((transaction) =>
              finishUnlessMended(transaction, statement, finished.id, failed),
            )
          : (await worker.select<unknown[]>`${statement}`).length;
      return count > 0;
    },

    /** Requeues the jobs that `workerId` holds, or only `job` if it is given. Returns the requeued jobs. */
    handBack: (workerId: string, job?: Job): Promise<Job[]> =>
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

    /**
     * Marks rows as queued again if their jobs are no longer in progress, as after a lapsed heartbeat. Pages then show the
     * wait, workers wake, and `sendLost` replaces a job that is missing.
     */
    async handBackAbandoned(): Promise<void> {
      const rows = await worker.select<(Job & { workerId: string })[]>`
        select kind, id, "workerId" from (
          select 'submission' as kind, id, "workerId" from "Submission" where state = 'running'
          union all select 'run', id, "workerId" from "Run" where state = 'running'
        ) as running
        where id not in (select id from (${Prisma.raw(unfinishedJobs)}) as job where "inHand")`;
      // Naming the worker spares a row that another has taken meanwhile.
      for (const { workerId, ...job } of rows) await this.handBack(workerId, job);
    },

    /** Deletes runs, worker rows and expired counts that are an hour old, and spare drafts that no attempt needs. */
    async sweep(): Promise<void> {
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
