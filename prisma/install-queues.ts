import { PgBoss } from 'pg-boss';
import { queues } from '../contract/queue.ts';

/**
 * When a job is sent, pg-boss notes in it until when it may wait. Jobs that were sent under an older definition of their queue get
 * the time that the queue gives now; those in hand do, too, as they wait again if their worker died.
 */
const keepWaiting = `
  update pgboss.job set keep_until = job.start_after + queue.retention_seconds * interval '1s'
  from pgboss.queue
  where queue.name = job.name and job.state <= 'active'
    and job.keep_until < job.start_after + queue.retention_seconds * interval '1s'`;

/**
 * Installs or updates pg-boss' own schema and brings every queue, and what waits in it, to its definition. Sites and workers then open
 * it with `migrate: false`. A worker's first sweep, which deletes what has waited too long, comes after this.
 */
export async function installQueues(databaseUrl: string): Promise<void> {
  const boss = new PgBoss({
    connectionString: databaseUrl,
    max: 1,
    supervise: false,
    schedule: false,
    registerInstance: false,
  });
  boss.on('error', () => {}); // What matters is thrown by the call it concerns.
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
