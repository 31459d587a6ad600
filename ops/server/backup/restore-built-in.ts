/**
 * Restores into a data directory. The database is built in a sibling folder and moved into place when complete, so even
 * kill -9 leaves no partial one.
 */
import { existsSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { OperatorError } from '#contract/command/failure.ts';
import { reasonOf } from '#prisma/backup/reason.ts';
import { type LastStep, restoreBackup } from '#prisma/backup/restore.ts';
import { syncFolder } from '#prisma/backup/sync-folder.ts';
import { stopOrphan } from '#prisma/embedded/orphan.ts';
import { startEmbedded } from '#prisma/embedded/server.ts';
import { keepSecret, openDataDirectory } from '../data-directory.ts';
import { lockFolder } from '#prisma/embedded/lock.ts';
import { restoreFolders } from './unfinished-restore.ts';

interface Restoring {
  dataDir: string;
  file: string;
  authSecret: string | null;
  signal: AbortSignal;
  lastStep?: LastStep;
}

/**
 * The data directory may hold other things, such as the backups, but no database. Returns what `restoreBackup` does.
 */
export async function restoreBuiltIn(restoring: Restoring): Promise<string[]> {
  const { dataDir } = restoring;
  requireNoDatabase(dataDir);
  const existed = existsSync(dataDir);
  openDataDirectory(dataDir);
  const unlock = lockFolder(dataDir);
  try {
    requireNoDatabase(dataDir); // A start may have come and gone before we had the lock.
    return await growDatabase(restoring);
  } finally {
    unlock();
    if (!existed && readdirSync(dataDir).length === 0) rmdirSync(dataDir);
  }
}

function requireNoDatabase(dataDir: string): void {
  const cluster = join(dataDir, 'postgres');
  if (existsSync(cluster))
    throw new OperatorError(
      `${dataDir} already holds a database; stop the site and move ${cluster} aside, or set DATA_DIR to an empty folder.`,
    );
}

async function growDatabase({ dataDir, file, authSecret, signal, lastStep }: Restoring): Promise<string[]> {
  const { growing, seed } = restoreFolders(dataDir);
  const passwordFile = join(dataDir, 'postgres-password');
  const hadPassword = existsSync(passwordFile);
  await stopOrphan(growing);
  rmSync(growing, { recursive: true, force: true });
  try {
    mkdirSync(seed, { recursive: true }); // Marks the restore as begun, also while PostgreSQL is being fetched.
    const postgres = await startEmbedded({ directory: growing, password: keepSecret(dataDir, 'postgres-password') });
    const foreign = await restoreBackup(postgres.databaseUrl, file, signal, lastStep).catch(async (error: unknown) => {
      await postgres.abandon(); // A full disk has no room for the checkpoint of a clean stop.
      throw error;
    });
    await postgres.stop();
    signal.throwIfAborted();
    if (authSecret !== null) {
      // By a rename, because a full disk would leave the file empty.
      writeFileSync(join(growing, 'auth-secret'), `${authSecret}\n`, { flag: 'wx', mode: 0o600, flush: true });
      renameSync(join(growing, 'auth-secret'), join(dataDir, 'auth-secret'));
    }
    renameSync(growing, join(dataDir, 'postgres'));
    await syncFolder(dataDir);
    return foreign;
  } catch (error) {
    for (const folder of [growing, seed]) rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    if (existsSync(join(dataDir, 'postgres'))) throw error;
    if (!hadPassword) rmSync(passwordFile, { force: true });
    signal.throwIfAborted(); // Ctrl-C also ends initdb, whose complaint is then beside the point.
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw new OperatorError(`cannot restore ${file}: ${reasonOf(error)}. Nothing was restored.`);
  }
}
