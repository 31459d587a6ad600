// @slow
/** Today's code on the data of the released versions. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { verifyBackup } from '../backup/read.ts';
import { restoreBackup } from '../backup/restore.ts';
import { withConnection } from '../connect.ts';
import { migrationNames, readMigrationSql } from '../migration-files.ts';
import { queueVersionTable } from '../queue/schema.ts';
import { addingJob, shiftingVersion, waitingJobs } from '../queue/testing/jobs.ts';
import { releasedDatabase } from '../testing/released-database.ts';
import third from '../testing/released/0bcd02d5.json' with { type: 'json' };
import fourth from '../testing/released/92a27e30.json' with { type: 'json' };
import fifth from '../testing/released/987528bb4.json' with { type: 'json' };
import second from '../testing/released/418128f.json' with { type: 'json' };
import first from '../testing/released/db15bef.json' with { type: 'json' };
import { runModule, scratchDatabase, scratchFolder } from '../testing/scratch.ts';
import { allRows, backupOfRelease, definitions, query } from '../testing/tables.ts';
import { beforeMigrating } from './before-migrating.ts';
import { applyMigrations } from './migrate.ts';
import { migrationPurposes } from './migration-purposes.ts';

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

/** In the form of released/db15bef.json: by the columns of that time, so that added columns change nothing. */
const fingerprints = (url: string, released: Record<string, { rows: number; columns: string[] }>) =>
  withConnection(url, async (client) => {
    const found: Record<string, object> = {};
    for (const [table, { columns, rows: count }] of Object.entries(released)) {
      const oldest = table === '_prisma_migrations' ? `order by migration_name limit ${count}` : '';
      const text = `select ${columns.map((column) => `"${column}"::text`).join(', ')} from "${table}" ${oldest}`;
      const { rows } = await client.query({ text, rowMode: 'array' });
      const hash = sha256(
        rows
          .map((row) => JSON.stringify(row))
          .sort()
          .join('\n'),
      );
      found[table] = { rows: rows.length, sha256: hash.slice(0, 16), columns };
    }
    return found;
  });

const prepare = (url: string, backupDir: string, log: (line: string) => void = () => {}) =>
  withConnection(url, (lock) => beforeMigrating(lock, url, { backupDir, authSecret: null, log }));

test('three machines upgrade db15bef’s data at once, with one backup and no lost row', async () => {
  const url = await releasedDatabase('db15bef');
  const folder = scratchFolder();
  const before = await allRows(url);
  const waiting = await query(url, waitingJobs);
  const ended = await Promise.all(
    [1, 2, 3].map(() => runModule(['ops/commands/migrate.ts'], { DATABASE_URL: url, BACKUP_DIR: folder })),
  );
  expect(ended).toMatchObject(Array(3).fill({ code: 0, stderr: '' }));

  const migrating = ended.filter(({ stdout }) => stdout !== 'No migrations to apply.\n');
  expect(migrating).toHaveLength(1);
  for (const name of (await migrationNames()).slice(first._prisma_migrations.rows))
    expect(migrating[0]!.stdout).toContain(`${name}: ${migrationPurposes[name]}`);

  // The worker removed its row when it stopped, after the hashes were taken.
  expect(await fingerprints(url, first)).toEqual({ ...first, Worker: expect.objectContaining({ rows: 0 }) });
  // These are all copies of deadlines, which an upgrade deletes.
  expect(waiting).toHaveLength(9);
  expect(await query(url, waitingJobs)).toEqual([]);
  expect(await definitions(url)).toEqual(await definitions(await scratchDatabase('migrated')));

  expect(readdirSync(folder)).toEqual([expect.stringMatching(/^before-upgrade-.*\.dojo\.gz$/)]);
  const wayBack = await scratchDatabase('empty');
  await restoreBackup(wayBack, join(folder, readdirSync(folder)[0]!));
  expect(await allRows(wayBack)).toEqual(before);
  // The first release cannot restore a backup itself, and its pg-boss opens no other version.
  expect(await query(wayBack, `select version from ${queueVersionTable}`)).toEqual([{ version: 46 }]);
});

test('the backup that 418128f wrote is intact, and every table keeps its rows through a restore and an upgrade', async () => {
  expect(await verifyBackup(backupOfRelease('418128f'))).toMatchObject({ accounts: 6, rows: 163, checked: true });
  expect(Object.values(second).filter(({ rows }) => rows > 0)).toHaveLength(29);
  const url = await releasedDatabase('418128f');
  const waiting = await query(url, waitingJobs);
  await applyMigrations(url, { backupDir: scratchFolder(), authSecret: null, log() {} });

  expect(await fingerprints(url, second)).toEqual(second);
  expect(waiting).toHaveLength(7);
  expect(await query(url, waitingJobs)).toEqual([]);
  expect(await query(url, `select nextval('"PublisherTextUndo_id_seq"')::int as id`)).toEqual([{ id: 3 }]);
  expect(await definitions(url)).toEqual(await definitions(await scratchDatabase('migrated')));
});

test.for([
  ['0bcd02d5', third, 43],
  ['92a27e30', fourth, 46],
  ['987528bb4', fifth, 55],
] as const)('%s’s backup is intact, and keeps every row through an upgrade', async ([release, tables, count]) => {
  expect(await verifyBackup(backupOfRelease(release))).toMatchObject({ accounts: tables.Account.rows, checked: true });
  expect(Object.values(tables).filter(({ rows }) => rows > 0)).toHaveLength(count);
  const url = await releasedDatabase(release);
  await query(url, addingJob);
  const waiting = (await query<{ name: string }>(url, waitingJobs)).filter(({ name }) => name !== 'deadlines');
  await applyMigrations(url, null);

  // The worker's heartbeat changed these between the hashes and the backup.
  const beating = { Worker: expect.objectContaining({ rows: 1 }), AddedLanguage: expect.objectContaining({ rows: 1 }) };
  expect(await fingerprints(url, tables)).toEqual({ ...tables, ...beating });
  expect(waiting).not.toEqual([]);
  expect(await query(url, waitingJobs)).toEqual(waiting);
  expect(await definitions(url)).toEqual(await definitions(await scratchDatabase('migrated')));
});

test('no released migration has been edited', async () => {
  const url = await releasedDatabase('987528bb4');
  const applied = await query<{ migration_name: string; checksum: string }>(url, 'select * from _prisma_migrations');
  expect(applied).toHaveLength(fifth._prisma_migrations.rows);
  for (const { migration_name, checksum } of applied)
    expect(sha256(await readMigrationSql(migration_name))).toBe(checksum);
});

test('nothing is migrated if the backup fails', async () => {
  const url = await releasedDatabase('db15bef');
  const file = join(scratchFolder(), 'file');
  writeFileSync(file, '');
  const { code, stderr } = await runModule(['ops/commands/migrate.ts'], { DATABASE_URL: url, BACKUP_DIR: file });
  expect([code, stderr]).toEqual([1, expect.stringMatching(/^quorum-dojo: the backup .* nothing was migrated;.*\n$/)]);
  expect(await query(url, 'select from _prisma_migrations')).toHaveLength(first._prisma_migrations.rows);
});

test('an upgrade that met a lock goes on at the next start, and its failures pile up no backups', async () => {
  const url = await releasedDatabase('418128f');
  const backupDir = scratchFolder();
  const start = (at: string) => applyMigrations(at, { backupDir, authSecret: null, log() {} });
  await withConnection(url, async (reader) => {
    await reader.query('begin; select from "Submission"');
    for (let round = 0; round < 4; round++)
      await expect(start(`${url}?lock_timeout=50`)).rejects.toThrow('lock timeout. It was rolled back');
  });
  expect(readdirSync(backupDir).length).toBeLessThanOrEqual(2);

  expect(await start(url)).toContain('20261226184000_stage_progress');
  expect(await fingerprints(url, second)).toEqual(second);
  const wayBack = await verifyBackup(join(backupDir, readdirSync(backupDir).sort()[0]!));
  expect(wayBack.manifest.migrations).toHaveLength(second._prisma_migrations.rows);
});

test('a start repeats a migration that 0bcd02d5 rolled back and noted as failed', async () => {
  const url = await releasedDatabase('418128f');
  const name = '20261226184000_stage_progress';
  await query(
    url,
    `insert into _prisma_migrations (id, checksum, migration_name, logs)
    values ('x', '', '${name}', 'error: canceling statement due to lock timeout')`,
  );
  expect(await applyMigrations(url, { backupDir: scratchFolder(), authSecret: null, log() {} })).toContain(name);
  expect(await query(url, 'select from _prisma_migrations where finished_at is null')).toEqual([]);
});

test('a start backs up no database that is new, empty or up to date', async () => {
  const url = await scratchDatabase('migrated');
  const folder = join(scratchFolder(), 'backups');
  await prepare(await scratchDatabase('empty'), folder);
  await query(url, shiftingVersion(-1));
  const lines: string[] = [];
  await prepare(url, folder, (line) => lines.push(line));
  expect(lines.join('\n')).toContain('Brings the job queue');
  await query(
    url,
    `${shiftingVersion(1)};
    insert into "Account" (id, email, name, "passwordHash") values (gen_random_uuid(), 'ada@example.org', 'Ada', '')`,
  );
  await prepare(url, folder);
  expect(existsSync(folder)).toBe(false);
});

test('a start refuses a database that is newer, or that Prisma’s engine left half migrated', async () => {
  const url = await scratchDatabase('migrated');
  const folder = scratchFolder();
  await query(
    url,
    `insert into _prisma_migrations (id, checksum, migration_name) values ('x', '', '29990101000000_later')`,
  );
  await expect(prepare(url, folder)).rejects.toThrow('migration 29990101000000_later failed or was interrupted');
  await query(url, 'update _prisma_migrations set finished_at = now()');
  await expect(prepare(url, folder)).rejects.toThrow('a newer version of Quorum Dojo has migrated this database');
});

test('every migration says what it does in one sentence, in migration-purposes.ts', async () => {
  expect(Object.keys(migrationPurposes)).toEqual(await migrationNames());
  for (const purpose of Object.values(migrationPurposes)) expect(purpose).toMatch(/^[A-Z][^.]+\.$/);
});
