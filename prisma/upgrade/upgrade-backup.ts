/** The backup that an upgrade makes before it changes anything. */
import { existsSync } from 'node:fs';
import { access, constants, mkdir, rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { reasonOf } from '../backup/reason.ts';
import { writeBackup } from '../backup/write.ts';

export interface Precautions {
  backupDir: string;
  /** Serves if `backupDir` is not writable: BACKUP_DIR may have been set for another program. */
  spareDir?: string | undefined;
  /** Goes into the backup. */
  authSecret: string | null;
  log(line: string): void;
}

/** The caller holds the migration lock. Returns the file. */
export async function backUp(databaseUrl: string, precautions: Precautions): Promise<string> {
  const { authSecret, log } = precautions;
  const now = new Date();
  const backupDir = await chooseFolder(precautions);
  const file = freeName(backupDir, now);
  log(`Backing up to ${file} before migrating …`);
  try {
    await mkdir(backupDir, { recursive: true, mode: 0o700 });
    await writeBackup({ databaseUrl, file, authSecret, now, locked: true });
    return file;
  } catch (error) {
    throw new OperatorError(
      `the backup before migrating failed (${reasonOf(error)}), so nothing was migrated; mend that or set BACKUP_DIR, then start again.`,
    );
  }
}

/**
 * For an upgrade that changed nothing, and so needs no way back. Each such backup replaces the last, or a service that
 * restarts for ever would fill the disk.
 */
export async function setAside(file: string, { log }: Precautions): Promise<void> {
  const aside = join(dirname(file), 'before-upgrade-failed.dojo.gz');
  await rename(file, aside);
  log(`This start changed nothing. Its backup is now ${aside}.`);
}

/** A machine that was waiting for the lock may try again within the same second. */
function freeName(folder: string, at: Date): string {
  const file = join(folder, `before-upgrade-${at.toISOString().replace(/:|\.\d+/g, '')}.dojo.gz`);
  return existsSync(file) ? freeName(folder, new Date(at.getTime() + 1000)) : file;
}

/** `backupDir`, unless we cannot write there and have a spare. */
async function chooseFolder({ backupDir, spareDir = backupDir, log }: Precautions): Promise<string> {
  try {
    await mkdir(backupDir, { recursive: true, mode: 0o700 });
    await access(backupDir, constants.W_OK);
    return backupDir;
  } catch (error) {
    if (spareDir !== backupDir) log(`Not using BACKUP_DIR (${backupDir}): ${reasonOf(error)}.`);
    return spareDir;
  }
}
