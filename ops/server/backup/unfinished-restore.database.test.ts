// @slow
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { root } from '#ops/build/root.ts';
import { runModule, scratchFolder } from '#prisma/testing/scratch.ts';
import { releasedBackup } from '#prisma/testing/tables.ts';
import { openDatabase } from '../database/database.ts';
import { readSettings } from '../settings.ts';
import { restoreBuiltIn } from './restore-built-in.ts';

const longWait = { timeout: 100_000, interval: 5 };

test('after a killed restore no command makes an empty site, and a second restore works', async () => {
  const dataDir = join(scratchFolder(), 'data');
  const cluster = join(dataDir, 'postgres');
  const growing = join(dataDir, 'postgres.restoring');
  const restore = spawn(process.execPath, [join(root, 'ops/commands/backup.ts'), 'restore', releasedBackup], {
    env: { ...process.env, DATA_DIR: dataDir, DATABASE_URL: '' },
    stdio: 'ignore',
  });
  const killed = once(restore, 'exit');
  await vi.waitUntil(() => existsSync(growing), longWait);
  restore.kill('SIGKILL');
  await killed;

  const advice = `a restore into ${dataDir} did not finish; run npm run restore -- FILE again, or delete ${growing} to start with an empty site.`;
  await expect(openDatabase(readSettings({ DATA_DIR: dataDir }))).rejects.toThrow(advice);
  expect(await runModule(['ops/commands/seed-demo.ts'], { DATA_DIR: dataDir })).toMatchObject({
    code: 1,
    stderr: `quorum-dojo: ${advice}\n`,
  });
  expect(existsSync(cluster)).toBe(false);

  // The variable is another program's.
  expect(
    await runModule(['ops/commands/backup.ts', 'restore', releasedBackup], { DATA_DIR: dataDir, LOG_LEVEL: '30' }),
  ).toEqual({
    code: 0,
    stdout: expect.stringContaining('5 accounts'),
    stderr: '',
  });
  expect(readdirSync(dataDir).toSorted()).toEqual(['auth-secret', 'postgres', 'postgres-password']);

  // An older release may have made a database beside the remains.
  mkdirSync(growing);
  const lines: string[] = [];
  await (await openDatabase(readSettings({ DATA_DIR: dataDir }), (line) => lines.push(line))).close();
  expect(lines[0]).toMatch(/^A restore into .* did not finish, and this database does not come from it\./);
});

test('a start notices a restore that was killed while it created its cluster', async () => {
  const dataDir = scratchFolder();
  mkdirSync(join(dataDir, 'postgres.restoring.new'));
  await expect(openDatabase(readSettings({ DATA_DIR: dataDir }))).rejects.toThrow('did not finish');
  expect(readdirSync(dataDir)).toEqual(['postgres.restoring.new']);
});

test('a restore that fails while its server runs says why, and leaves no folder', async () => {
  const folder = scratchFolder();
  const file = join(folder, 'half.gz');
  writeFileSync(file, readFileSync(releasedBackup).subarray(0, 30_000));
  const restoring = { dataDir: join(folder, 'data'), file, authSecret: null, signal: new AbortController().signal };
  await expect(restoreBuiltIn(restoring)).rejects.toThrow('unexpected end of file. Nothing was restored.');
  expect(readdirSync(folder)).toEqual(['half.gz']);
});
