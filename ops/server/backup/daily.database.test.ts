// @slow
import { existsSync, mkdirSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { verifyBackup } from '#prisma/backup/read.ts';
import { withConnection } from '#prisma/connect.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { scratchDatabase, scratchFolder } from '#prisma/testing/scratch.ts';
import { query } from '#prisma/testing/tables.ts';
import { readBackup } from '#server/summaries/installation/backup.ts';
import { readSettings } from '../settings.ts';
import { readStatus, surplus } from './daily-files.ts';
import { backUpIfDue, startDailyBackups } from './daily.ts';

const onDay = (day: number, hour = 0): Date => new Date(Date.UTC(2026, 0, day, hour));

async function installation(DAILY_BACKUPS: string) {
  const databaseUrl = await scratchDatabase('migrated');
  const lines = [] as string[];
  await query(
    databaseUrl,
    `insert into "Account" (id, email, name, "passwordHash") values (gen_random_uuid(), 'ada@example.org', 'Ada', '')`,
  );
  const settings = readSettings({ DATA_DIR: scratchFolder(), DAILY_BACKUPS });
  return { settings, databaseUrl, lines, log: (line: string) => void lines.push(line), folder: settings.backupDir };
}

test('the site makes one backup a day, even after downtime, and deletes only the oldest', async () => {
  const site = await installation('2');
  const others = ['before-upgrade-2025-01-01T000000Z.dojo.gz', 'mine.gz'];
  const abandoned = join(site.folder, 'daily-2025-12-01.dojo.gz.0a0b0c0d.partial');
  mkdirSync(site.folder);
  for (const file of [...others.map((name) => join(site.folder, name)), abandoned]) writeFileSync(file, '');
  utimesSync(abandoned, onDay(-30), onDay(-30));
  const outcomes = [];
  for (const now of [onDay(1), onDay(1, 23), onDay(2), onDay(9, 15)]) outcomes.push(await backUpIfDue(site, now));
  expect(outcomes).toEqual(['made', 'not-due', 'made', 'made']);
  expect(readdirSync(site.folder)).toEqual([
    others[0],
    'daily-2026-01-02.dojo.gz',
    'daily-2026-01-09.dojo.gz',
    others[1],
    'status.json',
  ]);
  const { last } = await readStatus(site.folder);
  expect(last?.at).toBe(onDay(9, 15).toISOString());
  expect(await verifyBackup(last!.file)).toMatchObject({ accounts: 1, bytes: last!.bytes });
});

test('today’s backup stays, even if a wrong clock once made later ones', () => {
  const today = 'daily-2026-01-01.dojo.gz';
  const ahead = 'daily-2099-01-01.dojo.gz';
  expect(surplus([today, ahead], today, 1)).toEqual([ahead]);
});

test('two machines that share the folder make one backup, and neither fails', async () => {
  const site = await installation('7');
  expect((await Promise.all([backUpIfDue(site, onDay(1)), backUpIfDue(site, onDay(1))])).sort()).toEqual([
    'made',
    'not-due',
  ]);
  expect(readdirSync(site.folder)).toEqual(['daily-2026-01-01.dojo.gz', 'status.json']);
});

test('a failed backup is reported and retried, and deletes nothing', async () => {
  const site = await installation('1');
  await backUpIfDue(site, onDay(1));
  await query(site.databaseUrl, 'revoke select on "Submission" from current_user');
  const seen: object[] = [];
  const retried = Promise.withResolvers<void>();
  const backups = startDailyBackups(site, {
    now: () => onDay(2),
    async wait(minutes) {
      seen.push({ minutes, files: readdirSync(site.folder), ...(await readStatus(site.folder)) });
      await query(site.databaseUrl, 'grant select on "Submission" to current_user');
      if (seen.length === 2) retried.resolve();
    },
  });
  await retried.promise;
  await backups.stop();
  const message = expect.stringContaining('permission denied');
  expect(seen).toMatchObject([
    {
      minutes: 15,
      files: ['daily-2026-01-01.dojo.gz', 'status.json'],
      last: { at: onDay(1).toISOString() },
      failure: { message },
    },
    {
      minutes: 1,
      files: ['daily-2026-01-02.dojo.gz', 'status.json'],
      last: { at: onDay(2).toISOString() },
      failure: null,
    },
  ]);
  expect(site.lines[1]).toEqual(message);
});

test('the operator’s page reports an unwritable backup folder until it is mended', async () => {
  const site = await installation('7');
  vi.stubEnv('DATA_DIR', site.settings.dataDir).stubEnv('BACKUP_DIR', site.folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  writeFileSync(site.folder, '');
  expect(await backUpIfDue(site, onDay(1))).toBe('failed');
  expect(await readBackup()).toMatchObject({ unreadable: false, failure: { at: onDay(1).toISOString() } });
  rmSync(site.folder);
  expect(await backUpIfDue(site, onDay(1, 1))).toBe('made');
  expect(await readBackup()).toMatchObject({ last: { at: onDay(1, 1).toISOString() }, failure: null });
});

test('a stop interrupts a backup, and leaves no partial file', async () => {
  const site = await installation('7');
  await withConnection(site.databaseUrl, async (client) => {
    await client.query('begin; lock table "Submission"');
    const backups = startDailyBackups(site);
    await eventually(() => expect(readdirSync(site.folder)).toHaveLength(1));
    await backups.stop();
  });
  expect([readdirSync(site.folder), site.lines]).toEqual([[], []]);
});

test('the site makes no backup with DAILY_BACKUPS=0, or without accounts', async () => {
  const site = await installation('0');
  await startDailyBackups(site, { now: () => expect.unreachable(), wait: async () => {} }).stop();
  await query(site.databaseUrl, 'delete from "Account"');
  expect(await backUpIfDue(site, onDay(1))).toBe('not-due');
  expect(existsSync(site.folder)).toBe(false);
});
