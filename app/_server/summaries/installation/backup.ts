/** Reads the status that this machine's daily backup last reported. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  backupStatusFile,
  backupStatusSchema,
  strayStatusFile,
  type BackupStatus,
} from '#contract/installation/backup-status.ts';
import { withIdleTimeout } from '#prisma/idle-timeout.ts';
import { backupDirectory, dataDirectory, makesDailyBackups } from '#server/settings.ts';

export interface Backup extends BackupStatus {
  daily: boolean;
  /** The status file exists, but is damaged or unreachable. */
  unreadable: boolean;
}

/**
 * BACKUP_DIR is often a network share. If it hangs, further reads would each take one of Node's four file threads for
 * good.
 */
let reading: Promise<string> | null = null;

/** Never throws, and waits at most a second. A missing status file means that there is no backup yet. */
export async function readBackup(): Promise<Backup> {
  const daily = makesDailyBackups();
  const file = join(/* turbopackIgnore: true */ backupDirectory(), backupStatusFile);
  const stray = join(/* turbopackIgnore: true */ dataDirectory(), strayStatusFile);
  try {
    reading ??= readFile(/* turbopackIgnore: true */ stray, 'utf8')
      .catch(() => readFile(/* turbopackIgnore: true */ file, 'utf8'))
      .finally(() => (reading = null));
    const text = await withIdleTimeout(reading, 1000, 'the backup folder does not answer');
    return { ...backupStatusSchema.parse(JSON.parse(text)), daily, unreadable: false };
  } catch (error) {
    return { last: null, failure: null, daily, unreadable: (error as NodeJS.ErrnoException).code !== 'ENOENT' };
  }
}
