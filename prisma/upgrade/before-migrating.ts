/**
 * What happens under the migration lock before anything changes: refuse what we cannot migrate, back up, and say what
 * will be done.
 */
import { access, constants, mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { holdsData } from '../backup/catalogue.ts';
import { reasonOf } from '../backup/reason.ts';
import { writeBackup } from '../backup/write.ts';
import { ownSchemaVersion, readSchemaVersion, refuseNewerDatabase } from '../schema-version.ts';
import { migrationPurposes } from './migration-purposes.ts';

export interface Precautions {
  backupDir: string;
  /** Serves if `backupDir` is not writable: BACKUP_DIR may have been set for another program. */
  spareDir?: string | undefined;
  /** Goes into the backup. */
  authSecret: string | null;
  log(line: string): void;
}

export async function beforeMigrating(lock: pg.Client, databaseUrl: string, precautions: Precautions): Promise<void> {
  const [found, own] = [await readSchemaVersion(lock), await ownSchemaVersion()];
  await refuseNewerDatabase(found);
  // Also keeps a service that restarts for ever from filling the disk with backups.
  if (found.unfinished !== undefined)
    throw new OperatorError(
      `migration ${found.unfinished} failed or was interrupted; restore the newest before-upgrade backup in ${precautions.backupDir}, then start again.`,
    );
  const steps = own.migrations
    .filter((name) => !found.migrations.includes(name))
    .map((name) => `${name}: ${migrationPurposes[name] ?? 'Changes the schema.'}`);
  if (found.queue !== null && found.queue < own.queue)
    steps.push(`pg-boss: Brings the job queue from version ${found.queue} to ${own.queue}.`);
  // A first start has nothing to explain.
  if (steps.length === 0 || found.migrations.length === 0) return;
  if (await holdsData(lock)) await backUp(databaseUrl, precautions);
  precautions.log('Migrating the database:');
  for (const step of steps) precautions.log(`  ${step}`);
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

async function backUp(databaseUrl: string, precautions: Precautions): Promise<void> {
  const { authSecret, log } = precautions;
  const [now, backupDir] = [new Date(), await chooseFolder(precautions)];
  const file = join(backupDir, `before-upgrade-${now.toISOString().replace(/:|\.\d+/g, '')}.dojo.gz`);
  log(`Backing up to ${file} before migrating …`);
  try {
    await mkdir(backupDir, { recursive: true, mode: 0o700 });
    await writeBackup({ databaseUrl, file, authSecret, now, locked: true });
  } catch (error) {
    throw new OperatorError(
      `the backup before migrating failed (${reasonOf(error)}), so nothing was migrated; mend that or set BACKUP_DIR, then start again.`,
    );
  }
}
