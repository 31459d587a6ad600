// @slow
import { randomUUID } from 'node:crypto';
import { PgBoss } from 'pg-boss';
import { beforeEach, expect, it } from 'vitest';
import { queues } from '#contract/job/queue.ts';
import { withTestDatabase } from '../testing/database.ts';
import { scratchFolder } from '../testing/scratch.ts';
import { installQueues } from '../upgrade/install-queues.ts';
import { applyMigrations } from '../upgrade/migrate.ts';

let url: string;
let boss: PgBoss;

withTestDatabase({
  async begun(databaseUrl) {
    url = databaseUrl;
    boss = new PgBoss({ connectionString: url, max: 2, migrate: false, schedule: false, supervise: false });
    await boss.start();
  },
  ending: () => boss.stop({ graceful: false }),
});

const names = queues.map(({ name }) => name);
const sql = async (text: string): Promise<{ id: string }[]> => (await boss.getDb().executeSql(text)).rows;

/** Two jobs in every queue, one of them taken by a worker, as they would be after weeks of downtime. */
async function leftForWeeks(): Promise<string[]> {
  const ids = await Promise.all([...names, ...names].map((name) => boss.send(name, {}, { id: randomUUID() })));
  for (const name of names) expect(await boss.fetch(name)).toHaveLength(1);
  const columns = ['created_on', 'start_after', 'started_on', 'heartbeat_on', 'keep_until'];
  await sql(`update pgboss.job set ${columns.map((column) => `${column} = ${column} - interval '40 weeks'`).join()}`);
  return ids.map(String).sort();
}

/**
 * The sweep that the first worker has pg-boss run after five seconds. It releases dead workers' jobs, then deletes jobs
 * that are too old.
 */
async function sweep(): Promise<void> {
  await sql('update pgboss.queue set maintain_on = null, monitor_on = null, monitor_claim_on = null');
  await boss.supervise();
}

const waiting = async (): Promise<string[]> =>
  (await sql(`select id from pgboss.job where state < 'active' order by id`)).map(({ id }) => id);

beforeEach(async () => void (await sql('delete from pgboss.job')));

it('a job that has waited for months is still there after the sweep, in every queue', async () => {
  const sent = await leftForWeeks();
  await sweep();
  expect(await waiting()).toEqual(sent);
});

it('a start extends the life of jobs that were queued under a two-week limit', async () => {
  await sql('update pgboss.queue set retention_seconds = 14 * 24 * 3600');
  const sent = await leftForWeeks();
  await installQueues(url);
  await sweep();
  expect(await waiting()).toEqual(sent);
});

it('the sweep still removes finished jobs', async () => {
  const [name] = names;
  await boss.send(name!, {});
  const [job] = await boss.fetch(name!);
  await boss.complete(name!, job!.id);
  await sql(`update pgboss.job set completed_on = completed_on - interval '2 days'`);
  await installQueues(url);
  await sweep();
  expect(await sql('select id from pgboss.job')).toEqual([]);
});

it('a start finishes pg-boss’s background migrations while another machine starts, and names one that fails', async () => {
  await sql(`update pgboss.version set bam_on = now();
    insert into pgboss.bam (name, version, table_name, command) values
      ('one', 1, 'job_common', 'CREATE INDEX CONCURRENTLY later_one ON pgboss.job_common (priority)'),
      ('two', 1, 'job_common', 'CREATE INDEX CONCURRENTLY later_two ON pgboss.job_common (state)'),
      ('three', 1, 'job_common', 'select 1 / 0')`);
  const lines: string[] = [];
  const precautions = { backupDir: scratchFolder(), authSecret: null, log: (line: string) => void lines.push(line) };
  await Promise.all([applyMigrations(url, precautions), applyMigrations(url, precautions)]);
  const built = `select indexrelid::regclass::text as id from pg_index where indisvalid and indexrelid::regclass::text ~ 'later' order by 1`;
  expect(await sql(built)).toEqual([{ id: 'pgboss.later_one' }, { id: 'pgboss.later_two' }]);
  expect(lines).toContainEqual(expect.stringMatching(/migration three \(.*division by zero\) failed/));
});
