/** Places in the queue. Each read sorts the whole queue, so all pages that wait in this process share one. */
import type { SubmissionState } from '#contract/job/progress.ts';
import { lackedByAll, lineSql } from '#contract/job/turns.ts';
import type { Language } from '#contract/language/languages.ts';
import { database } from '../database.ts';

export type Queued = Extract<SubmissionState, { kind: 'queued' }>;

interface Line {
  /** How many jobs are ahead of each, by id. */
  ahead: Map<string, number>;
  overBudget: Set<string>;
  /** The language of each job that no running worker can judge, by id. */
  lacks: Record<string, Language>;
}

type Row = { ahead: string | null; overBudget: string | null; lacks: Line['lacks'] | null };

let latest: { begunAt: number; line: Promise<Line> } | undefined;

/** Two texts cost far less to receive than a row per job. */
async function readLine(): Promise<Line> {
  const [row] = await database().$queryRawUnsafe<Row[]>(`
    select string_agg(id::text, ' ' order by ahead) as ahead,
      string_agg(id::text, ' ') filter (where "overBudget") as "overBudget",
      json_object_agg(id, lacks) filter (where lacks is not null) as lacks
    from (${lineSql(lackedByAll)}) as line`);
  return {
    ahead: new Map(row!.ahead?.split(' ').map((id, ahead) => [id, ahead])),
    overBudget: new Set(row!.overBudget?.split(' ')),
    lacks: row!.lacks ?? {},
  };
}

/**
 * A job's place in the order in which workers take jobs, from a read that began after `since`, a `performance.now()`.
 * If its job is lost, it waits behind all others until a worker notices.
 */
export async function placeOf(id: string, since: number = performance.now()): Promise<Queued> {
  if (latest === undefined || latest.begunAt <= since) latest = { begunAt: performance.now(), line: readLine() };
  const { ahead, overBudget, lacks } = await latest.line;
  return {
    kind: 'queued',
    ahead: ahead.get(id) ?? ahead.size,
    ...(overBudget.has(id) && { overBudget: true }),
    ...(lacks[id] && { lacks: lacks[id] }),
  };
}
