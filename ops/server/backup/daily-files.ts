/** What the daily backups keep in BACKUP_DIR. */
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type BackupStatus,
  backupStatusFile,
  backupStatusSchema,
  isDailyBackup,
} from '#contract/installation/backup-status.ts';
import { partialName } from '#prisma/backup/partial-files.ts';

/** One name per day in UTC, so that neither restarts nor machines that share the folder make two. */
export const dailyName = (now: Date): string => `daily-${now.toISOString().slice(0, 10)}.dojo.gz`;

/** The daily backups beyond the newest `keep`. Today's always stays, even if a wrong clock once made later ones. */
export const surplus = (names: readonly string[], today: string, keep: number): string[] =>
  names
    .filter((name) => isDailyBackup(name) && name !== today)
    .sort()
    .reverse()
    .slice(keep - 1);

export async function removeSurplus(folder: string, now: Date, keep: number): Promise<void> {
  for (const name of surplus(await readdir(folder), dailyName(now), keep))
    await rm(join(folder, name), { force: true });
}

export async function readStatus(folder: string): Promise<BackupStatus> {
  try {
    return backupStatusSchema.parse(JSON.parse(await readFile(join(folder, backupStatusFile), 'utf8')));
  } catch {
    return { last: null, failure: null };
  }
}

/** By a rename, so that the operator's page never reads half of it. */
export async function writeStatus(folder: string, status: BackupStatus, name = backupStatusFile): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const file = join(folder, name);
  const partial = partialName(file);
  try {
    await writeFile(partial, `${JSON.stringify(status)}\n`, { mode: 0o600 });
    await rename(partial, file);
  } finally {
    await rm(partial, { force: true });
  }
}
