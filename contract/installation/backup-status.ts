/**
 * What the automatic backups leave in BACKUP_DIR for the operator's page. It is a file, so that a backup never changes
 * the database.
 */
import { z } from 'zod';

/** Only these are deleted as newer ones are made. */
export const isDailyBackup = (name: string): boolean => /^daily-\d{4}-\d\d-\d\d\.dojo\.gz$/.test(name);

export const backupStatusFile = 'status.json';

/** The same file in DATA_DIR, used while BACKUP_DIR cannot even record a failure. */
export const strayStatusFile = 'backup-status.json';

export const backupStatusSchema = z.object({
  last: z.object({ at: z.iso.datetime(), file: z.string(), bytes: z.int() }).nullable(),
  /** The latest try's failure. Null once a try has succeeded. */
  failure: z.object({ at: z.iso.datetime(), message: z.string() }).nullable(),
});

export type BackupStatus = z.infer<typeof backupStatusSchema>;
