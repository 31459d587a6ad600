/** Takes the job whose turn it is (contract/job/turns.ts) from the queue, in one statement. */
import { Prisma, type PrismaClient } from '#prisma/generated/client.ts';
import type { Language } from '#contract/language/languages.ts';
import { jobQueue } from '#contract/job/queue.ts';
import { lackedWith, lineSql } from '#contract/job/turns.ts';
import { inputOf, takingRow, type JobInput, type TakenRow } from './job-store.ts';

export interface Taking {
  database: PrismaClient;
  workerId: string;
  /** The optional languages that this worker has now. Default: none. */
  languages?(): readonly Language[];
}

/** `newcomers`: only learners who have no job in progress and are within their budget. */
export type Whose = 'anybody' | 'newcomers';

/** A job in progress. */
export interface Turn {
  id: string;
  /** Tells this try from others, as pg-boss counts them. */
  retryCount: number;
  /** The job's owner. */
  account: string;
  /** Null if its row is already done or was swept. */
  input: JobInput | null;
  /** Whether other jobs were waiting. */
  more: boolean;
}

const queue = Prisma.raw(`'${jobQueue}'`);
const onlyNewcomers = Prisma.sql`and line.turn = 1 and not line."overBudget"`;
const fetchedId = Prisma.sql`(select id from fetched)`;

/**
 * Two workers that choose at once see the same order. The second skips the row that the first has locked, and gets the
 * next learner. `fetched` does what pg-boss's `fetch` does, which cannot be told which job to take.
 */
const statement = (whose: Whose, workerId: string, own: readonly Language[]): Prisma.Sql => Prisma.sql`
  with line as materialized (
    select * from (${Prisma.raw(lineSql(lackedWith(own)))}) as line where not "inHand" and lacks is null),
  chosen as materialized (
    select job.id, line.account from (select * from line order by ahead) as line,
      lateral (
        select id from pgboss.job
        where name = ${queue} and id = line.id and state < 'active' and start_after <= now()
        for update skip locked) as job
    where true ${whose === 'newcomers' ? onlyNewcomers : Prisma.empty}
    order by line.ahead limit 1
  ), fetched as (
    update pgboss.job set state = 'active', started_on = now(), heartbeat_on = now(),
      retry_count = retry_count + (started_on is not null)::int
    where name = ${queue} and id = (select id from chosen)
    returning id, retry_count
  ), submission as (${takingRow('submission', fetchedId, workerId)}
  ), run as (${takingRow('run', fetchedId, workerId)}
  ), begun as (
    insert into "JudgingShare" ("accountId", "begunAt")
    select id, clock_timestamp() from "Account" where id = (select account from chosen)
    on conflict ("accountId") do update set "begunAt" = excluded."begunAt"
  )
  select id, retry_count as "retryCount", (select account from chosen), (select count(*) > 1 from line) as more,
    kind, kata, language, source, "fromMemory", "order"
  from fetched left join (select * from submission union all select * from run) as taken on true`;

type Row = Omit<Turn, 'input'> & (TakenRow | { kind: null });

/** Starts the next job, which this worker must then finish or fail. Returns null if there is none that it can judge. */
export async function takeTurn(whose: Whose, { database, workerId, languages }: Taking): Promise<Turn | null> {
  const [row] = await database.$queryRaw<Row[]>(statement(whose, workerId, languages?.() ?? []));
  if (row === undefined) return null;
  const { id, retryCount, account, more } = row;
  return { id, retryCount, account, more, input: row.kind === null ? null : inputOf(id, row) };
}
