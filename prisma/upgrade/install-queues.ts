import { setTimeout as sleep } from 'node:timers/promises';
import { PgBoss } from 'pg-boss';
import { queues } from '#contract/job/queue.ts';
import { withConnection } from '../connect.ts';
import { poolOptions } from '../connection.ts';
import { keepWaiting, lookAtOnce } from '../queue/schema.ts';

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
    const failed = (await boss.getBamEntries()).filter(({ status }) => status === 'failed');
    return failed.map(({ name, error }) => `${name} (${error})`);
  } finally {
    await boss.stop();
  }
}
