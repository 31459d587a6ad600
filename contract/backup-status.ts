/** What the automatic backups leave in BACKUP_DIR for the operator's page. It is a file, so that a backup never changes the database. */
import { z } from 'zod';

export const backupStatusFile = 'status.json';

/** The same in DATA_DIR, for as long as BACKUP_DIR cannot even take the news of a failure. */
export const strayStatusFile = 'backup-status.json';

export const backupStatusSchema = z.object({
  last: z.object({ at: z.iso.datetime(), file: z.string(), bytes: z.int() }).nullable(),
  /** Of the latest try; `null` once one has succeeded. */
  failure: z.object({ at: z.iso.datetime(), message: z.string() }).nullable(),
});

export type BackupStatus = z.infer<typeof backupStatusSchema>;
