/** Who waits for the judge, and in which place. */
import { setTimeout as pause } from 'node:timers/promises';
import type { SubmissionState } from '#contract/job/progress.ts';
import type { Language } from '#contract/language/languages.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { unfinishedJobs } from '#prisma/queue/reads.ts';
import type { Unrestricted } from '../access/reader.ts';
import { orderedSql, tiers } from './shares.ts';
import { describedSql, lackedByAll, turnsSql } from './turns.ts';

type Queued = Extract<SubmissionState, { kind: 'queued' }>;

/** The queue, in the order in which workers take from it. */
export const lineSql = (lacked: string): string =>
  `with turns as materialized (${turnsSql(describedSql(unfinishedJobs), lacked)}) ${orderedSql('turns')}`;

/** The unfinished jobs, in no order, without those that wait for a language that no live worker has. */
const servedJobs = Prisma.raw(`
  select "inHand", "isExam" from (${describedSql(unfinishedJobs)}) as job
  where "inHand" or (language = any(${lackedByAll})) is not true`);

/** Jobs that are being judged do not count, or a task on a large site would never find a moment. */
export async function jobWaits({ database }: Unrestricted, which: 'any' | 'exam'): Promise<boolean> {
  const [{ waits }] = await database.$queryRaw<[{ waits: boolean }]>`
    select exists (
      select from (${servedJobs}) as job
      where not "inHand" ${which === 'exam' ? Prisma.sql`and "isExam"` : Prisma.empty}) as waits`;
  return waits;
}

/** Whether a job is waiting or being judged. Without a live worker, jobs may stay queued for as long as the site is stopped. */
export async function someoneWaits({ database }: Unrestricted): Promise<boolean> {
  const [{ waits }] = await database.$queryRaw<[{ waits: boolean }]>`
    select exists (select from (${servedJobs}) as job)
      and exists (select from "Worker" where "seenAt" > now() - interval '15 seconds') as waits`;
  return waits;
}

/** Each read sorts the whole queue, so all pages that wait in this process share one. */
interface Line {
  /** How many jobs are ahead of each, by id. */
  ahead: Map<string, number>;
  /**
   * How many runs are ahead of each run within its budget. Those have a slot of their own, and wait for no verdict.
   * While an exam's job waits, that slot serves only exams.
   */
  runsAhead: Map<string, number>;
  overBudget: Set<string>;
  /** The language of each job that no running worker can judge, by id. */
  lacks: Record<string, Language>;
}

type Row = { ahead: string | null; runs: string | null; overBudget: string | null; lacks: Line['lacks'] | null };

/** `begunAt` is infinite while the read has yet to begin. */
let latest: { begunAt: number; line: Promise<Line> } | undefined;
/** After a read, the next waits a millisecond per job, so that a hall's pages share reads even as they arrive. */
let restsUntil = 0;
const restMsMax = 250;

const placesIn = (ids: string | null): Map<string, number> => new Map(ids?.split(' ').map((id, ahead) => [id, ahead]));

/** A few texts cost far less to receive than a row per job. */
async function readLine({ database }: Unrestricted): Promise<Line> {
  const [row] = await database.$queryRawUnsafe<Row[]>(`
    select string_agg(id::text, ' ' order by ahead) as ahead,
      string_agg(id::text, ' ' order by ahead) filter (where "isRun" and not "overBudget" and ("isExam" or not "examWaits")) as runs,
      string_agg(id::text, ' ') filter (where "overBudget") as "overBudget",
      json_object_agg(id, lacks) filter (where lacks is not null) as lacks
    from (
      select *, bool_or(tier = ${tiers.exam} and not "inHand" and lacks is null) over () as "examWaits"
      from (${lineSql(lackedByAll)}) as line
    ) as line`);
  return {
    ahead: placesIn(row!.ahead),
    runsAhead: placesIn(row!.runs),
    overBudget: new Set(row!.overBudget?.split(' ')),
    lacks: row!.lacks ?? {},
  };
}

async function readAfterRest(reader: Unrestricted): Promise<Line> {
  await pause(Math.max(0, restsUntil - performance.now()));
  latest!.begunAt = performance.now();
  const line = await readLine(reader);
  restsUntil = performance.now() + Math.min(line.ahead.size, restMsMax);
  return line;
}

/** A quick job may start and finish between the reads of its row and of the queue. */
async function isDone(reader: Unrestricted, id: string): Promise<boolean> {
  const rows = await reader.select<unknown[]>`
    select from "Submission" where id = ${id}::uuid and state = 'done'
    union all select from "Run" where id = ${id}::uuid and state = 'done'`;
  return rows.length > 0;
}

/**
 * A job's place in the order in which workers take jobs, from a read that began after `since`, a `performance.now()`.
 * If its job is lost, it waits behind all others until a worker notices.
 */
export async function readPlaceInLine(reader: Unrestricted, id: string, since = performance.now()): Promise<Queued> {
  if (latest === undefined || latest.begunAt <= since) latest = { begunAt: Infinity, line: readAfterRest(reader) };
  const { ahead, runsAhead, overBudget, lacks } = await latest.line;
  return {
    kind: 'queued',
    ahead: runsAhead.get(id) ?? ahead.get(id) ?? ((await isDone(reader, id)) ? 0 : ahead.size),
    ...(overBudget.has(id) && { overBudget: true }),
    ...(lacks[id] && { lacks: lacks[id] }),
  };
}
