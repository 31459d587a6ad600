/** What backups and upgrades know of pg-boss's schema. They also meet versions that the installed pg-boss cannot open. */

export const queueSchema = 'pgboss';

/** Its column `version` says how far pg-boss has migrated a database. */
export const queueVersionTable = 'pgboss.version';

/**
 * The tables that a backup holds, in an order that satisfies their foreign keys. pg-boss has no export. Its other
 * tables hold statistics and housekeeping, which it recreates.
 */
export const queueTables = ['queue', 'job'];

/**
 * pg-boss stores in each job how long it may wait. This gives jobs that were sent under an older queue definition the
 * current limit. It includes running jobs, because they wait again if their worker dies, and `update` skips those.
 */
export const keepWaiting = `
  update pgboss.job set keep_until = job.start_after + queue.retention_seconds * interval '1s'
  from pgboss.queue
  where queue.name = job.name and job.state <= 'active'
    and job.keep_until < job.start_after + queue.retention_seconds * interval '1s'`;

/** pg-boss looks for background migrations at most once a minute, even across restarts. This makes it look at once. */
export const lookAtOnce = `
  do $$ begin if to_regclass('pgboss.bam') is not null then update pgboss.version set bam_on = null; end if; end $$`;
