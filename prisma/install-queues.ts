import { PgBoss } from 'pg-boss';
import { queues } from '../contract/queue.ts';

/**
 * pg-boss stores in each job how long it may wait. This gives jobs that were sent under an older queue definition the
 * current limit. It includes running jobs, because they wait again if their worker dies.
 */
const keepWaiting = `
  update pgboss.job set keep_until = job.start_after + queue.retention_seconds * interval '1s'
  from pgboss.queue
  where queue.name = job.name and job.state <= 'active'
    and job.keep_until < job.start_after + queue.retention_seconds * interval '1s'`;

/**
 * Installs or updates pg-boss's schema, and updates every queue and its waiting jobs to the current definition. Sites
 * and workers then open it with `migrate: false`. This runs before a worker's first sweep, which deletes overdue jobs.
 */
export async function installQueues(databaseUrl: string): Promise<void> {
  const boss = new PgBoss({
    connectionString: databaseUrl,
    max: 1,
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
    await boss.getDb().executeSql(keepWaiting);
  } finally {
    await boss.stop();
  }
}
