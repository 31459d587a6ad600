import { join } from 'node:path';
import type { Precautions } from '#prisma/upgrade/upgrade-backup.ts';
import { readNote } from '../data-directory.ts';
import type { Settings } from '../settings.ts';

/** The secret that a backup carries: the one that a built-in installation made for itself. */
export const secretToKeep = ({ databaseUrl, dataDir }: Settings): string | null =>
  databaseUrl === undefined ? (readNote(dataDir, 'auth-secret') ?? null) : null;

/** Where migrations back this installation up first, and where they say what they do. */
export const precautions = (settings: Settings, log: (line: string) => void): Precautions => ({
  backupDir: settings.backupDir,
  spareDir: settings.databaseUrl === undefined ? join(settings.dataDir, 'backups') : undefined,
  authSecret: secretToKeep(settings),
  log,
});
