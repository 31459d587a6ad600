/** Takes the job whose turn it is (contract/turns.ts) from the queue. */
import { fromPrisma } from 'pg-boss';
import type { Job, PgBoss } from 'pg-boss';
import type { PrismaClient } from '../prisma/generated/client.ts';
import { judgingQueue } from '../contract/queue.ts';
import { lineSql } from '../contract/turns.ts';

export interface Taking {
  database: PrismaClient;
  boss: Pick<PgBoss, 'fetch'>;
}

/** `newcomers`: only learners who have no job in progress and are within their budget. */
export type Whose = 'anybody' | 'newcomers';

/** pg-boss fetches by priority. Every job has priority 0, except the chosen one until it is fetched. */
const calledUp = 2;

/**
 * Two workers that choose at once see the same order. The second skips the row that the first has locked, and gets the
 * next learner. A process that stalls here holds up only one person.
 */
const chooseSql = (whose: Whose): string => `
  with chosen as materialized (
    select job.id, line.account from (${lineSql}) as line join pgboss.job on job.id = line.id
    where job.name = '${judgingQueue}' and job.state < 'active' and job.start_after <= now()
      ${whose === 'newcomers' ? 'and line.turn = 1 and not line."overBudget"' : ''}
    order by line.ahead limit 1
    for update of job skip locked
  )
  update pgboss.job set priority = ${calledUp} from chosen
  where job.name = '${judgingQueue}' and job.id = chosen.id
  returning chosen.id, chosen.account`;

/** A job in progress, and the account that owns it. */
export type Turn = Job<unknown> & { account: string };

/** Starts the next job, which this worker must then complete or fail. Returns null if there is none. */
export const takeTurn = (whose: Whose, { database, boss }: Taking): Promise<Turn | null> =>
  database.$transaction(
    async (transaction) => {
      const [chosen] = await transaction.$queryRawUnsafe<{ id: string; account: string }[]>(chooseSql(whose));
      if (chosen === undefined) return null;
      const [job] = await boss.fetch(judgingQueue, { db: fromPrisma(transaction), minPriority: calledUp });
      await transaction.$executeRaw`
        with back as (update pgboss.job set priority = 0 where name = ${judgingQueue} and id = ${chosen.id}::uuid)
        insert into "JudgingShare" ("accountId", "begunAt")
        select id, clock_timestamp() from "Account" where id = ${chosen.account}::uuid
        on conflict ("accountId") do update set "begunAt" = excluded."begunAt"`;
      return job ? { ...job, account: chosen.account } : null;
    },
    { maxWait: 10_000, timeout: 10_000 },
  );
