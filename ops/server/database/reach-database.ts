/** The installation's database for a command that runs beside it or without it. */
import { lstatSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type pg from 'pg';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { withConnection } from '#prisma/connect.ts';
import { role } from '#prisma/embedded/cluster.ts';
import { findHolder } from '#prisma/embedded/orphan.ts';
import { readPidFile } from '#prisma/embedded/pid-file.ts';
import { newerPart, ownSchemaVersion, readSchemaVersion, refuseNewerDatabase } from '#prisma/schema-version.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { requireDecision } from '#prisma/upgrade/times/gate.ts';
import { precautions } from '../backup/precautions.ts';
import { readNote } from '../data-directory.ts';
import { holdsOwnLock } from '#prisma/embedded/lock.ts';
import type { Settings } from '../settings.ts';
import { openDatabase } from './database.ts';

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
    else await withConnection(url, requireUsable);
    try {
      return await work(url);
    } catch (error) {
      if (error instanceof OperatorError || !(await withConnection(url, lacksMigrations).catch(() => false)))
        throw error;
      throw new OperatorError(
        'the database is not migrated for this version yet; wait until the site has started, or restart it.',
      );
    }
  });

/** A start opens the database while it builds, and migrates it only afterwards. */
async function lacksMigrations(client: pg.Client): Promise<boolean> {
  return newerPart(await ownSchemaVersion(), await readSchemaVersion(client)) !== undefined;
}

async function requireUsable(client: pg.Client): Promise<void> {
  await refuseNewerDatabase(await readSchemaVersion(client));
  await requireDecision(client, { kind: 'undecided' });
}

/** For a command that makes no sense without data: a mistyped DATA_DIR must not become a new, empty installation. */
export async function withExistingDatabase<T>(settings: Settings, work: Work<T>): Promise<T> {
  requireData(settings);
  return withDatabase(settings, work);
}

/** Makes no database, and migrates none. */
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

/**
 * Undefined unless a server runs in this very folder. That one answers with our password proves nothing, because a copy
 * of the folder has the same port and password.
 */
async function runningBuiltIn({ dataDir }: Settings): Promise<string | undefined> {
  const cluster = join(dataDir, 'postgres');
  const file = readPidFile(cluster);
  const password = readNote(dataDir, 'postgres-password');
  if (file === undefined || password === undefined) return undefined;
  // A copy of a link leads to the original's server.
  if (lstatSync(cluster).isSymbolicLink() && !holdsOwnLock(dataDir)) return undefined;
  const holder = findHolder(cluster).kind;
  if (holder === 'other-server' || (holder !== 'server' && !file.writtenHere)) return undefined;
  const url = `postgresql://${role}:${password}@127.0.0.1:${file.port}/${role}`;
  const started = await startedSeconds(url).catch(() => undefined);
  if (started === undefined) return undefined;
  // A container may hide the process. The file is then this server's, unless a crash left it and another took the port.
  return holder === 'server' || Math.abs(started - file.startedSeconds) <= startLagSeconds ? url : undefined;
}

/** A server notes the time once for its file, and a moment later for its clients. */
const startLagSeconds = 10;

const startedSeconds = (databaseUrl: string): Promise<number> =>
  withConnection(databaseUrl, async (client) => {
    const { rows } = await client.query<{ seconds: number }>(
      'select extract(epoch from pg_postmaster_start_time())::float8 as seconds',
    );
    return rows[0]!.seconds;
  });
