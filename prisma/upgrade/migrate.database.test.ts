// @slow
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import pg from 'pg';
import { withConnection } from '../connect.ts';
import { readMigrationSql, schemaFile, migrationNames } from '../migration-files.ts';
import { migrationsTable } from '../schema-version.ts';
import { withTestDatabase } from '../testing/database.ts';
import { eventually } from '../testing/eventually.ts';
import { runModule, scratchDatabase, scratchFolder } from '../testing/scratch.ts';
import { allRows, definitions, query } from '../testing/tables.ts';
import { applyMigrations } from './migrate.ts';
import { readMigrations, differenceSql, withSchemaEngine, noFilter } from './schema-engine.ts';

const migrate = 'ops/commands/migrate.ts';
let databaseUrl: string;
let client: pg.Client;

withTestDatabase({
  begun: (url) => void (databaseUrl = url),
  ending: () => client.end(),
});
beforeAll(async () => {
  client = new pg.Client({ connectionString: databaseUrl });
  await client.connect();
});

describe('the migrations', () => {
  it('the migrations agree with schema.prisma', async () => {
    expect(await runModule([migrate, 'check'], {})).toEqual({ code: 0, stdout: '', stderr: '' });
  });

  it('a change to schema.prisma gives the SQL for a new migration', async () => {
    const ahead = (await readFile(schemaFile, 'utf8')).replace(
      'model Account {',
      'model Account {\n  nickname String?',
    );
    const migrations = await readMigrations();
    const sql = await withSchemaEngine(databaseUrl, (engine) => differenceSql(engine, migrations, ahead));
    expect(sql).toContain('ALTER TABLE "Account" ADD COLUMN     "nickname" TEXT;');
  });

  it('a second start applies no migration again', async () => {
    const { rows } = await client.query('select migration_name, finished_at from _prisma_migrations order by 1');
    expect(rows.length).toBeGreaterThan(0);
    expect(rows.every((row: { finished_at: Date | null }) => row.finished_at !== null)).toBe(true);
    const ended = await runModule([migrate], { DATABASE_URL: databaseUrl });
    expect(ended).toMatchObject({ code: 0, stdout: 'No migrations to apply.\n' });
  });

  it('our migrations leave the same tables and `_prisma_migrations` as Prisma’s engine', async () => {
    const byPrisma = await scratchDatabase('empty');
    const migrationsList = await readMigrations();
    await withSchemaEngine(byPrisma, (engine) => engine.applyMigrations({ migrationsList, filters: noFilter }));
    expect(await applyMigrations(byPrisma, null)).toEqual([]);
    const rows = `select length(id), checksum, migration_name, logs, rolled_back_at, applied_steps_count,
      finished_at >= started_at as finished from _prisma_migrations order by started_at, migration_name`;
    expect(await query(databaseUrl, rows)).toEqual(await query(byPrisma, rows));
    expect(await definitions(databaseUrl)).toEqual(await definitions(byPrisma));
  });

  it('a start leaves another program’s database alone', async () => {
    const foreign = await scratchDatabase('empty');
    await query(foreign, 'create table invoices ()');
    await expect(applyMigrations(foreign, null)).rejects.toThrow('another program’s tables, such as invoices');
    expect(await allRows(foreign)).toEqual({ 'public.invoices': [] });
  });

  it('a failed migration changes no table, and the next start tries it again', async () => {
    const blocked = await scratchDatabase('empty');
    await query(blocked, `${migrationsTable}; create table "Worker" ()`);
    const before = await definitions(blocked);
    const start = () => applyMigrations(blocked, { backupDir: scratchFolder(), authSecret: null, log() {} });
    await expect(start()).rejects.toThrow('migration 20261123062913_records failed: relation "Worker" already exists.');
    expect(await definitions(blocked)).toEqual(before);
    await query(blocked, 'drop table "Worker"');
    expect(await start()).toEqual(await migrationNames());
  });

  it('the next start repeats a migration that was cut off', async () => {
    const url = await scratchDatabase('empty');
    await withConnection(url, async (blocker) => {
      await blocker.query('begin; create table "Worker" ()');
      const failure = applyMigrations(url, null).catch(String);
      const cutOff = `select pg_terminate_backend(pid) from pg_stat_activity
        where datname = current_database() and wait_event = 'transactionid'`;
      await eventually(async () => expect(await query(url, cutOff)).toHaveLength(1));
      expect(await failure).toContain('terminating connection');
    });
    const precautions = { backupDir: scratchFolder(), authSecret: null, log() {} };
    expect(await applyMigrations(url, precautions)).toEqual(await migrationNames());
  });

  it('an upgrade puts submissions that predate attempts into practice attempts', async () => {
    const url = new URL(databaseUrl);
    const name = `before_${randomBytes(6).toString('hex')}`;
    await client.query(`create database ${name}`);
    url.pathname = name;
    const before = new pg.Client({ connectionString: url.href });
    await before.connect();
    try {
      await before.query(await readMigrationSql('20261123062913_records'));
      await before.query(`
        insert into "Account" (id, email, name, "passwordHash") values
          ('00000000-0000-7000-8000-00000000000a', 'ada@example.test', 'Ada', ''),
          ('00000000-0000-7000-8000-00000000000b', 'bob@example.test', 'Bob', '');
        insert into "Submission" (id, "accountId", kata, language, source, "createdAt")
        select gen_random_uuid(), ('00000000-0000-7000-8000-00000000000' || who)::uuid, kata, 'typescript', '', day::timestamptz
        from (values ('a', 'one', '2026-01-03Z'), ('a', 'one', '2026-01-01Z'), ('a', 'two', '2026-01-02Z'), ('b', 'one', '2026-01-04Z'))
          as handed_in (who, kata, day)`);
      await before.query(await readMigrationSql('20261123091829_sittings_and_prose'));
      const { rows } = await before.query(`
        select right(a."accountId"::text, 1) as who, a.kata, a.number, a.mode::text, a."end"::text,
          a."startedAt" = min(s."createdAt") and a."endedAt" = max(s."createdAt") as spans,
          bool_and(s."accountId" = a."accountId" and s.kata = a.kata) as own, count(*)::int as submissions
        from "Submission" s join "Attempt" a on a.id = s."attemptId" group by a.id order by who, a.kata`);
      const attempt = { number: 1, mode: 'practice', end: 'handed-in', spans: true, own: true };
      expect(rows).toEqual([
        { ...attempt, who: 'a', kata: 'one', submissions: 2 },
        { ...attempt, who: 'a', kata: 'two', submissions: 1 },
        { ...attempt, who: 'b', kata: 'one', submissions: 1 },
      ]);
      const open = (number: number): Promise<unknown> =>
        before.query(`insert into "Attempt" (id, "accountId", kata, mode, number, "startedAt", "contentHash")
          values (gen_random_uuid(), '00000000-0000-7000-8000-00000000000a', 'one', 'timed', ${number}, now(), '')`);
      await open(2);
      await expect(open(3)).rejects.toThrow('Attempt_open_key');
    } finally {
      await before.end();
      await client.query(`drop database ${name}`);
    }
  });

  it('an unreachable database gives a one-line error without its password', async () => {
    const unreachable = 'postgresql://dojo:hunter2@127.0.0.1:1/dojo';
    const failure = await runModule([migrate], { DATABASE_URL: unreachable });
    expect(failure.code).toBe(1);
    expect(failure.stderr).toBe(
      'quorum-dojo: cannot connect to the database at 127.0.0.1:1/dojo: connect ECONNREFUSED 127.0.0.1:1.\n',
    );
  });
});
