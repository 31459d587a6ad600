import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createPrisma } from './client.ts';
import { requireDatabase } from './connect.ts';
import { tryPort } from './free-port.ts';
import { eventually } from './testing/eventually.ts';
import { scratchDatabase, scratchFolder } from './testing/scratch.ts';
import { query } from './testing/tables.ts';
import type { Program } from './time-limits.ts';
import { applyMigrations } from './upgrade/migrate.ts';

const oddSettings = {
  timezone: 'America/New_York',
  datestyle: 'German',
  intervalstyle: 'sql_standard',
  client_encoding: 'LATIN1',
  bytea_output: 'escape',
  extra_float_digits: '-10',
  standard_conforming_strings: 'off',
  array_nulls: 'off',
  search_path: 'elsewhere',
  default_transaction_isolation: 'serializable',
  idle_session_timeout: '10min',
  synchronous_commit: 'off',
  statement_timeout: '1d',
};

async function oddDatabase(state: 'empty' | 'migrated'): Promise<string> {
  const url = await scratchDatabase(state);
  const alter = `alter database ${new URL(url).pathname.slice(1)}`;
  const changes = Object.entries(oddSettings).map(([name, value]) => `${alter} set ${name} = '${value}'`);
  await query(url, changes.join(';'));
  return url;
}

async function expectUsualAnswers(url: string, program: Program): Promise<void> {
  const database = createPrisma(url, program);
  const createdAt = new Date('2026-07-01T12:00:00.123Z');
  const email = `${program}@example.test`;
  try {
    expect(await database.account.create({ data: { name: '李', email, createdAt } })).toMatchObject({ createdAt });
    const answers = await database.$queryRaw`
      select (extract(epoch from "createdAt") * 1000)::float8 as ms, to_timestamp(0) as epoch, length(name),
        length('\\n') as escaped, '{NULL}'::text[] = array[null] as nulls, 'a'::bytea::text as bytes,
        current_setting('transaction_isolation') as isolation, current_setting('idle_session_timeout') as idle,
        current_setting('synchronous_commit') as commits, current_setting('statement_timeout') as statement,
        current_setting('idle_in_transaction_session_timeout') as stall, current_setting('transaction_timeout') as whole,
        current_setting('client_connection_check_interval') as watch, current_setting('plan_cache_mode') as plans
      from "Account" where email = ${email}`;
    expect(answers).toEqual([
      {
        ms: createdAt.getTime(),
        epoch: new Date(0),
        length: 1,
        escaped: 2,
        nulls: true,
        bytes: '\\x61',
        isolation: 'read committed',
        idle: '0',
        commits: 'local',
        statement: { site: '19s', worker: '59s', command: '3599s' }[program],
        stall: '10s',
        whole: { site: '2min', worker: '1min', command: '1h' }[program],
        watch: '2s',
        plans: program === 'command' ? 'auto' : 'force_generic_plan',
      },
    ]);
  } finally {
    await database.$disconnect();
  }
}

test('a database’s own settings change nothing for a start, the site, a worker or a command', async () => {
  const url = await oddDatabase('empty');
  await applyMigrations(url, null);
  for (const program of ['site', 'worker', 'command'] as const) await expectUsualAnswers(url, program);
});

test('the options in DATABASE_URL apply, except those that we rely on', async () => {
  const options = '-c timezone=Asia/Tokyo -c work_mem=7MB -c synchronous_commit=remote_apply';
  const url = `${await scratchDatabase('empty')}?options=${encodeURIComponent(options)}`;
  const shown = `select array[current_setting('timezone'), current_setting('work_mem'), current_setting('synchronous_commit')]`;
  expect(await query(url, shown)).toEqual([{ array: ['UTC', '7MB', 'remote_apply'] }]);
});

test('the database tests run on a server that is not in UTC', async () => {
  const zone = await query(await scratchDatabase('empty'), `select reset_val from pg_settings where name = 'TimeZone'`);
  expect(zone).toEqual([{ reset_val: 'America/St_Johns' }]);
});

const hasPgBouncer = spawnSync('pgbouncer', ['--version']).status === 0;

test('our settings hold behind PgBouncer’s session mode, also on a reused connection', async ({ skip }) => {
  skip(!hasPgBouncer, 'It needs PgBouncer.');
  const url = new URL(await oddDatabase('migrated'));
  const { port } = (await tryPort(0, '127.0.0.1')) as { port: number };
  const file = join(scratchFolder(), 'pgbouncer.ini');
  const lines = [
    '[databases]',
    `* = host=127.0.0.1 port=${url.port} user=${url.username} password=${url.password}`,
    '[pgbouncer]',
    'listen_addr = 127.0.0.1',
    `listen_port = ${port}`,
    'unix_socket_dir =',
    'auth_type = any',
    'pool_mode = session',
    'default_pool_size = 1',
  ];
  writeFileSync(file, lines.join('\n'));
  const bouncer = spawn('pgbouncer', process.getuid?.() === 0 ? ['--user=nobody', file] : [file], { stdio: 'ignore' });
  const ended = once(bouncer, 'exit');
  onTestFinished(async () => {
    bouncer.kill('SIGKILL');
    await ended;
  });
  url.port = String(port);
  await eventually(() => requireDatabase(url.href));
  for (const program of ['site', 'worker'] as const) await expectUsualAnswers(url.href, program);
  // A backup or a migration must not inherit the worker's limits.
  expect(await query(url.href, 'show transaction_timeout')).toEqual([{ transaction_timeout: '0' }]);
});
