/**
 * What happens under the migration lock before anything changes: refuse what we cannot migrate, back up, and say what
 * will be done.
 */
import type pg from 'pg';
import { OperatorError } from '#contract/command/failure.ts';
import { holdsData } from '../backup/catalogue.ts';
import { ownSchemaVersion, readSchemaVersion, refuseNewerDatabase } from '../schema-version.ts';
import { migrationPurposes } from './migration-purposes.ts';
import { backUp, type Precautions } from './upgrade-backup.ts';

/** Returns the backup's file, if one was needed. */
export async function beforeMigrating(
  lock: pg.Client,
  databaseUrl: string,
  precautions: Precautions,
): Promise<string | null> {
  const found = await readSchemaVersion(lock);
  const own = await ownSchemaVersion();
  await refuseNewerDatabase(found);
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
  if (steps.length === 0 || found.migrations.length === 0) return null;
  const backup = (await holdsData(lock)) ? await backUp(databaseUrl, precautions) : null;
  precautions.log('Migrating the database:');
  for (const step of steps) precautions.log(`  ${step}`);
  return backup;
}
