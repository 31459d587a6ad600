// @slow
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Branch } from '#ops/build/together.ts';
import { listTables } from '#prisma/backup/catalogue.ts';
import { withConnection } from '#prisma/connect.ts';
import { lockFolder } from '#prisma/embedded/lock.ts';
import { readNote } from '../data-directory.ts';
import { withUnchangedDatabase } from '../database/reach-database.ts';
import { readSettings } from '../settings.ts';
import { untilAborted } from '../stop-signal.ts';
import { startInstallation } from './installation.ts';

function newInstallation() {
  const dataDir = mkdtempSync(join(tmpdir(), 'quorum-dojo-installation-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const settings = readSettings({ DATA_DIR: dataDir });
  const startWith = (build: Branch) =>
    startInstallation({ settings, mode: 'production', parts: [], log: () => {}, builds: [build] });
  return { dataDir, settings, startWith };
}

test('the database opens during a build, and a failed build leaves it stopped and unmigrated', async () => {
  const { dataDir, settings, startWith } = newInstallation();
  const starting = startWith(async () => {
    await vi.waitUntil(() => readNote(dataDir, 'postgres-port'), 60_000);
    throw new Error('the build failed');
  });
  await expect(starting).rejects.toThrow('the build failed');
  expect(['lock', 'postgres/postmaster.pid'].filter((file) => existsSync(join(dataDir, file)))).toEqual([]);
  expect(await withUnchangedDatabase(settings, (url) => withConnection(url, listTables))).toEqual([]);
});

test('a database that cannot open ends the build', async () => {
  const { dataDir, startWith } = newInstallation();
  lockFolder(dataDir);
  await expect(startWith(untilAborted)).rejects.toThrow('is in use by another Quorum Dojo');
});
