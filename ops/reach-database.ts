/** The installation's database for a command that runs beside it or without it. */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '../contract/command/command-line.ts';
import { withConnection } from '../prisma/connect.ts';
import { role } from '../prisma/embedded/cluster.ts';
import { applyMigrations, requireDatabase } from '../prisma/migrate.ts';
import { readSchemaVersion, refuseNewerDatabase } from '../prisma/schema-version.ts';
import { precautions } from './backup/precautions.ts';
import { readNote } from './data-directory.ts';
import { openDatabase } from './database.ts';
import { OperatorError } from '../contract/command/failure.ts';
import type { Settings } from './settings.ts';

type Work<T> = (databaseUrl: string) => Promise<T>;

/**
 * Calls `work` with the URL of the configured database or the built-in one. If the built-in one is not running, it is
 * created if missing, migrated, and run for as long as `work` takes. Throws an OperatorError if no database is
 * reachable.
 */
export const withDatabase = <T>(settings: Settings, work: Work<T>): Promise<T> =>
  reach(settings, async (url, startedByUs) => {
    // Standard output may be a command's JSON.
    if (startedByUs) await applyMigrations(url, precautions(settings, console.error));
    else await refuseNewerDatabase(await withConnection(url, readSchemaVersion));
    return work(url);
  });

/** For a command that makes no sense without data: a mistyped DATA_DIR must not become a new, empty installation. */
export async function withExistingDatabase<T>(settings: Settings, work: Work<T>): Promise<T> {
  requireData(settings);
  return withDatabase(settings, work);
}

/** For a backup: makes no database, and migrates none. */
export async function withUnchangedDatabase<T>(settings: Settings, work: Work<T>): Promise<T> {
  requireData(settings);
  return reach(settings, work);
}

function requireData({ databaseUrl, dataDir }: Settings): void {
  if (databaseUrl !== undefined) return;
  try {
    statSync(join(dataDir, 'postgres'));
  } catch (error) {
    // Opening the data directory explains a missing permission.
    if ((error as NodeJS.ErrnoException).code === 'EACCES') return;
    throw new OperatorError(
      `${dataDir} holds no data; set DATA_DIR or DATABASE_URL as for the site, or create an installation with ${commandLine('start')}.`,
    );
  }
}

async function reach<T>(settings: Settings, work: (url: string, startedByUs: boolean) => Promise<T>): Promise<T> {
  const running = settings.databaseUrl ?? (await runningBuiltIn(settings));
  if (running !== undefined) return work(running, false);
  const database = await openDatabase(settings);
  try {
    return await work(database.url, true);
  } finally {
    await database.close();
  }
}

/** Undefined if our server does not answer on its last known port. */
async function runningBuiltIn({ dataDir }: Settings): Promise<string | undefined> {
  const [port, password] = [readNote(dataDir, 'postgres-port'), readNote(dataDir, 'postgres-password')];
  if (port === undefined || password === undefined) return undefined;
  const url = `postgresql://${role}:${password}@127.0.0.1:${port}/${role}`;
  return requireDatabase(url).then(
    () => url,
    () => undefined,
  );
}
