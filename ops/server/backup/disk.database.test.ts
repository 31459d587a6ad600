// @slow
/** What backups do to their disk. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, type StatsFs, statSync, utimesSync, writeFileSync } from 'node:fs';
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { root } from '#ops/build/root.ts';
import { writeBackup } from '#prisma/backup/write.ts';
import { withConnection } from '#prisma/connect.ts';
import { shiftingVersion } from '#prisma/queue/testing/jobs.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { scratchDatabase, scratchFolder } from '#prisma/testing/scratch.ts';
import { query } from '#prisma/testing/tables.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { readSettings } from '../settings.ts';
import { readStatus } from './daily-files.ts';
import { backUpIfDue } from './daily.ts';

/** Pretends that every folder is alone on a disk of 10 GB. Returns the least free space that was ever seen. */
function diskWith(freeBytes: number): () => number {
  const statfs = vi.spyOn(files, 'statfs');
  syncBuiltinESMExports();
  onTestFinished(() => {
    statfs.mockRestore();
    syncBuiltinESMExports();
  });
  let least = freeBytes;
  statfs.mockImplementation(async (path) => {
    const folder = String(path);
    const bavail = readdirSync(folder).reduce((free, name) => free - statSync(join(folder, name)).size, freeBytes);
    least = Math.min(least, bavail);
    return { bsize: 1, blocks: 10e9, bavail } as StatsFs;
  });
  return () => least;
}

async function someDatabase(): Promise<string> {
  const url = await scratchDatabase('migrated');
  await query(
    url,
    `insert into "Account" (id, email, name, "passwordHash") values (gen_random_uuid(), 'ada@example.org', 'Ada', '')`,
  );
  return url;
}

const onDay = (day: number): Date => new Date(Date.UTC(2026, 0, day));
const noRoom = 'it would leave less than 200 MB free on that disk';

test('a daily backup stops before the disk is full, keeps the older one and tells the operator', async () => {
  const databaseUrl = await someDatabase();
  const lines = [] as string[];
  const settings = readSettings({ DATA_DIR: scratchFolder(), DAILY_BACKUPS: '1' });
  const site = { settings, databaseUrl, log: (line: string) => void lines.push(line) };
  const leastFree = diskWith(201e6);
  expect(await backUpIfDue(site, onDay(1))).toBe('made');
  await query(databaseUrl, 'create table grown as select sha512(n::text::bytea) from generate_series(1, 30000) n');

  expect(await backUpIfDue(site, onDay(2))).toBe('failed');
  expect(leastFree()).toBeGreaterThanOrEqual(200e6);
  expect(readdirSync(settings.backupDir)).toEqual(['daily-2026-01-01.dojo.gz', 'status.json']);
  expect((await readStatus(settings.backupDir)).failure?.message).toContain(noRoom);
  expect(lines.at(-1)).toContain(noRoom);
});

test('only a manual backup may use a disk’s last space, not one before an upgrade', async () => {
  const databaseUrl = await someDatabase();
  const folder = scratchFolder();
  diskWith(150e6);
  await writeBackup({ databaseUrl, file: join(folder, 'mine.gz'), authSecret: null, now: onDay(1), byHand: true });
  await query(databaseUrl, shiftingVersion(-1));
  const upgrade = applyMigrations(databaseUrl, { backupDir: folder, authSecret: null, log() {} });
  await expect(upgrade).rejects.toThrow(new RegExp(`${noRoom}.*nothing was migrated`));
  expect(readdirSync(folder)).toEqual(['mine.gz']);
});

test('a backup removes the partial file of a killed one, but not that of a running one', async () => {
  const databaseUrl = await someDatabase();
  const other = await someDatabase();
  const folder = scratchFolder();
  const backUp = (name: string) =>
    writeBackup({ databaseUrl: other, file: join(folder, name), authSecret: null, now: new Date() });
  await withConnection(databaseUrl, async (client) => {
    await client.query('begin; lock table "Submission"');
    const command = spawn(process.execPath, [join(root, 'ops/commands/backup.ts'), 'backup', 'killed.gz'], {
      env: { DATABASE_URL: databaseUrl, INIT_CWD: folder } as unknown as NodeJS.ProcessEnv,
    });
    const exited = once(command, 'exit');
    try {
      await eventually(() => expect(readdirSync(folder)).toHaveLength(1));
      await backUp('meanwhile.gz');
      expect(readdirSync(folder)).toEqual([expect.stringMatching(/^killed\.gz\..*\.partial$/), 'meanwhile.gz']);
    } finally {
      command.kill('SIGKILL');
      await exited;
    }
  });
  await backUp('next.gz');
  expect(readdirSync(folder)).toEqual(['meanwhile.gz', 'next.gz']);
});

test('a backup removes our abandoned partial files after a day, but not another program’s', async () => {
  const databaseUrl = await someDatabase();
  const folder = scratchFolder();
  const dayWritten = {
    'a.gz.00000000-999999999-0a0b0c0d.partial': 1,
    'b.gz.00000000-999999999-0a0b0c0d.partial': 3,
    'film.mkv.0a0b0c0d.partial': 1,
    'mine.gz.0a0b0c0d.partial': 1,
  };
  for (const [name, day] of Object.entries(dayWritten)) {
    writeFileSync(join(folder, name), '');
    utimesSync(join(folder, name), onDay(day), onDay(day));
  }
  await writeBackup({ databaseUrl, file: join(folder, 'mine.gz'), authSecret: null, now: onDay(3) });
  expect(readdirSync(folder)).toEqual([...Object.keys(dayWritten).slice(1, 3), 'mine.gz']);
});
