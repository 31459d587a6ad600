// @slow
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { restoreBackup } from '../backup/restore.ts';
import { withConnection } from '../connect.ts';
import { scratchDatabase, scratchFolder } from '../testing/scratch.ts';
import { releasedBackup } from '../testing/tables.ts';
import { beforeMigrating } from './before-migrating.ts';

test('an upgrade writes its backup to the spare folder if BACKUP_DIR is unusable', async () => {
  const url = await scratchDatabase('empty');
  const spareDir = scratchFolder();
  const backupDir = join(scratchFolder(), 'file');
  await restoreBackup(url, releasedBackup);
  writeFileSync(backupDir, ''); // Not even root can use it as a folder.
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(line);
  await withConnection(url, (lock) => beforeMigrating(lock, url, { backupDir, spareDir, authSecret: null, log }));
  expect(readdirSync(spareDir)).toEqual([expect.stringMatching(/^before-upgrade-.*\.dojo\.gz$/)]);
  expect(lines[0]).toBe(`Not using BACKUP_DIR (${backupDir}): a file is in the way.`);
});
