/** Places in the queue. Each read sorts the whole queue, so all pages that wait in this process share one. */
import { setTimeout as pause } from 'node:timers/promises';
import type { SubmissionState } from '#contract/job/progress.ts';
import { tiers } from '#contract/job/shares.ts';
import { lackedByAll } from '#contract/job/turns.ts';
import type { Language } from '#contract/language/languages.ts';
import { lineSql } from '#prisma/queue/reads.ts';
import { database } from '#server/database.ts';

export type Queued = Extract<SubmissionState, { kind: 'queued' }>;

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
async function readLine(): Promise<Line> {
  const [row] = await database().$queryRawUnsafe<Row[]>(`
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

async function readAfterRest(): Promise<Line> {
  await pause(Math.max(0, restsUntil - performance.now()));
  latest!.begunAt = performance.now();
  const line = await readLine();
  restsUntil = performance.now() + Math.min(line.ahead.size, restMsMax);
  return line;
}

/** A quick job may start and finish between the reads of its row and of the queue. */
async function isDone(id: string): Promise<boolean> {
  const rows = await database().$select<unknown[]>`
    select from "Submission" where id = ${id}::uuid and state = 'done'
    union all select from "Run" where id = ${id}::uuid and state = 'done'`;
  return rows.length > 0;
}

/**
 * A job's place in the order in which workers take jobs, from a read that began after `since`, a `performance.now()`.
 * If its job is lost, it waits behind all others until a worker notices.
 */
export async function placeOf(id: string, since: number = performance.now()): Promise<Queued> {
  if (latest === undefined || latest.begunAt <= since) latest = { begunAt: Infinity, line: readAfterRest() };
  const { ahead, runsAhead, overBudget, lacks } = await latest.line;
  return {
    kind: 'queued',
    ahead: runsAhead.get(id) ?? ahead.get(id) ?? ((await isDone(id)) ? 0 : ahead.size),
    ...(overBudget.has(id) && { overBudget: true }),
    ...(lacks[id] && { lacks: lacks[id] }),
  };
}
