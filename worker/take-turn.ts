/** Taking the job whose turn it is (contract/turns.ts) out of the queue. */
import { fromPrisma } from 'pg-boss';
import type { Job, PgBoss } from 'pg-boss';
import type { PrismaClient } from '../prisma/generated/client.ts';
import { judgingQueue } from '../contract/queue.ts';
import { lineSql } from '../contract/turns.ts';

export interface Taking {
  database: PrismaClient;
  boss: Pick<PgBoss, 'fetch'>;
}

/** `newcomers`: only somebody who has nothing in hand and is within their budget. */
export type Whose = 'anybody' | 'newcomers';

/** pg-boss fetches by priority. All jobs have 0 but the one that is called up, from its choice to its fetching. */
const calledUp = 2;

/**
 * Two workers that choose at the same moment see the same order, and the second skips what the first has locked: it gets whoever comes
 * next. A process that stands still in the middle of this holds up one person alone.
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

/** A job in hand, and the account whose work it is. */
export type Turn = Job<unknown> & { account: string };

/** Begins the next job, for this worker to settle; null where there is none to begin. */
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
