/**
 * A plan that was made for a nearly empty table reads all of it, and PostgreSQL keeps that plan until it has new
 * statistics. Autovacuum gathers them within a minute, but a deadline fills the queue in seconds.
 */
import type { Prisma } from '../generated/client.ts';

/** Analyses those of the queue's tables that have more than doubled since PostgreSQL last looked. */
export async function analyseOutgrown(database: Prisma.TransactionClient): Promise<void> {
  const tables = await database.$queryRaw<{ name: string }[]>`
    select oid::regclass::text as name from pg_class
    where oid = any(array['pgboss.job_common', '"Submission"', '"Run"', '"Attempt"', '"Account"', '"Membership"',
        '"JudgingShare"', '"JudgingGroup"']::regclass[])
      and pg_relation_size(oid) / current_setting('block_size')::int > 2 * relpages + 2`;
  for (const { name } of tables) await database.$executeRawUnsafe(`analyze (skip_locked) ${name}`);
}
