import { setTimeout as sleep } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';
import { queues } from '#contract/job/queue.ts';
import { withConnection } from '../connect.ts';
import { poolOptions } from '../connection.ts';

/**
 * pg-boss stores in each job how long it may wait. This gives jobs that were sent under an older queue definition the
 * current limit. It includes running jobs, because they wait again if their worker dies.
 */
const keepWaiting = `
  update pgboss.job set keep_until = job.start_after + queue.retention_seconds * interval '1s'
  from pgboss.queue
  where queue.name = job.name and job.state <= 'active'
    and job.keep_until < job.start_after + queue.retention_seconds * interval '1s'`;

/** pg-boss looks for background migrations at most once a minute, even across restarts. This makes it look at once. */
const lookAtOnce = `
  do $$ begin if to_regclass('pgboss.bam') is not null then update pgboss.version set bam_on = null; end if; end $$`;

/**
 * Installs or updates pg-boss's schema, and updates every queue and its waiting jobs to the current definition. Sites
 * and workers then open it with `migrate: false`. This runs before a worker's first sweep, which deletes overdue jobs.
 *
 * pg-boss builds new indexes in the background, and only in an instance that migrates, so this waits for them. It calls
 * `unlock` first: a build waits for every running statement, including another machine's wait for the migration lock.
 * Returns the builds that failed, which the next start tries again.
 */
export async function installQueues(databaseUrl: string, unlock?: () => Promise<unknown>): Promise<string[]> {
  await withConnection(databaseUrl, (client) => client.query(lookAtOnce));
  const boss = new PgBoss({
    ...poolOptions(databaseUrl, 'command'),
    max: 2, // One is for the builds.
    supervise: false,
    schedule: false,
    registerInstance: false,
  });
  boss.on('error', () => {}); // Errors that matter are thrown by the call that they concern.
  await boss.start();
  try {
    const existing = new Set((await boss.getQueues()).map((queue) => queue.name));
    for (const { name, ...options } of queues) {
      if (existing.has(name)) await boss.updateQueue(name, options);
      else await boss.createQueue(name, options);
    }
    // Releases up to 0bcd02d5 queued a copy of each deadline. Workers read deadlines from the attempts themselves.
    if (existing.has('deadlines')) await boss.deleteQueue('deadlines');
    await boss.getDb().executeSql(keepWaiting);
    await unlock?.();
    while (boss.isBamWorking()) await sleep(20);
    const { rows } = await boss.getDb().executeSql(`select name, error from pgboss.bam where status = 'failed'`);
    return rows.map(({ name, error }) => `${name} (${error})`);
  } finally {
    await boss.stop();
  }
}
