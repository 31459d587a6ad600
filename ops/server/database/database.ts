import { join } from 'node:path';
import { beginStep } from '#ops/build/progress.cjs';
import { startEmbedded } from '#prisma/embedded/server.ts';
import { noticeUnfinishedRestore } from '../backup/unfinished-restore.ts';
import { keepSecret, openDataDirectory, readNote, writeNote } from '../data-directory.ts';
import { keepRunning } from '../keep-running.ts';
import { lockFolder } from '#prisma/embedded/lock.ts';
import type { Settings } from '../settings.ts';

export interface OpenDatabase {
  url: string;
  builtIn: boolean;
  /** Signs sessions. Empty for a worker that runs by itself. */
  authSecret: string;
  /** A description that is safe to show the operator. */
  description: string;
  /** A line for each better build of PostgreSQL that was unfit. */
  passedOver: readonly string[];
  /** Resolves with one line if the database stops and cannot be restarted. Never resolves for an external database. */
  ended: Promise<string>;
  close(): Promise<void>;
}

/** The database that the settings name, or the built-in one, started on the locked data directory. */
export async function openDatabase(
  settings: Settings,
  log: (line: string, level: 'info' | 'warn' | 'error') => void = (line) => console.error(line),
  signal?: AbortSignal,
): Promise<OpenDatabase> {
  if (settings.databaseUrl !== undefined) {
    const { host, pathname } = new URL(settings.databaseUrl);
    return {
      url: settings.databaseUrl,
      builtIn: false,
      authSecret: settings.authSecret ?? '',
      description: `PostgreSQL at ${host}${pathname}`,
      passedOver: [],
      ended: new Promise(() => {}),
      close: async () => {},
    };
  }
  const { dataDir } = settings;
  openDataDirectory(dataDir);
  const unlock = lockFolder(dataDir);
  try {
    noticeUnfinishedRestore(dataDir, (line) => log(line, 'warn'));
    const postgres = await startEmbedded({
      directory: join(dataDir, 'postgres'),
      password: keepSecret(dataDir, 'postgres-password'),
      port: Number(readNote(dataDir, 'postgres-port') ?? 0),
      log: (line) => log(line, 'warn'),
      watching: { beginStep, signal },
    });
    writeNote(dataDir, 'postgres-port', String(postgres.port));
    // The site and the worker wait for it, and reconnect by themselves.
    const kept = keepRunning(postgres, {
      log: (line) => log(line, 'error'),
      onRestart: () => log('PostgreSQL is running again.', 'info'),
      // About a minute and a half. After that a service manager should see a failure, not a site that answers nothing.
      triesMax: 9,
    });
    return {
      url: postgres.databaseUrl,
      builtIn: true,
      authSecret: settings.authSecret ?? keepSecret(dataDir, 'auth-secret'),
      description: `built-in PostgreSQL ${postgres.build.title}, on 127.0.0.1:${postgres.port}, data in ${dataDir}`,
      passedOver: postgres.build.passedOver,
      ended: kept.failed,
      async close() {
        await kept.stop();
        unlock();
      },
    };
  } catch (error) {
    unlock();
    throw error;
  }
}
