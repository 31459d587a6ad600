/**
 * The built-in PostgreSQL: a real server, run as a child process. builds/choose-build.ts finds its programs.
 *
 * PostgreSQL refuses to run as root, so under root it runs as the cluster's owner, or for a new cluster as the user
 * `quorum-dojo` or `postgres` (programs.ts). That user may be unable to enter the directories that lead to the data. The
 * data stays in its place all the same: the server starts inside its data directory and is told to find it at
 * /proc/self/cwd, which needs no way in from above.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, realpathSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { choosePort } from '../free-port.ts';
import type { Build } from './builds/choose-build.ts';
import type { Watching } from './builds/fetch-build.ts';
import { initialiseCluster, role } from './cluster.ts';
import { stopOrphan } from './orphan.ts';
import { findPrograms, type Programs } from './programs.ts';
import { stopServer } from './stop-server.ts';

export interface EmbeddedPostgres {
  /** Of the database `quorum_dojo`, password included. */
  databaseUrl: string;
  port: number;
  build: Build;
  /** Whether this start made the cluster. */
  created: boolean;
  /** Resolves with one line once the server has stopped, for any reason. */
  ended: Promise<string>;
  /** Disconnects everyone, writes a checkpoint and stops: usually in 100 ms, and by force after 10 s. */
  stop(): Promise<void>;
  /** Stops without a checkpoint, for a cluster that is about to be deleted. */
  abandon(): Promise<void>;
  /** Restarts the same cluster on the same port. It never creates a cluster, even if the old one has vanished. */
  startAgain(): Promise<EmbeddedPostgres>;
}

export interface EmbeddedOptions {
  /** An absolute path whose parent exists. Created if missing. */
  directory: string;
  password: string;
  /** The previous port. It is reused if free, so that an operator's bookmarks and tools keep working. */
  port?: number | undefined;
  /** Gets the running server's own messages, such as which of its processes died. */
  log?: ((line: string) => void) | undefined;
  watching?: Watching;
  /** For tests only: never waits for the disk, so a power cut destroys the data. */
  disposable?: boolean;
}

/** Small and safe: one machine, one site, a worker or two. An installation never trades durability. */
const serverSettings = {
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '',
  shared_buffers: '64MB',
  // Enough for the largest start: ops/server/database/connection-limit.ts.
  max_connections: '150',
  fsync: 'on',
  log_min_messages: 'warning',
  log_checkpoints: 'off',
  log_timezone: 'UTC',
  timezone: 'UTC',
  // Only some builds have a compiler and other compression methods. The data and its queries must suit them all.
  jit: 'off',
  default_toast_compression: 'pglz',
  wal_compression: 'off',
};

/** An operator's own server is seldom in UTC, so the tests' is not. Its zone has daylight saving and a half hour. */
const disposableSettings = { ...serverSettings, fsync: 'off', full_page_writes: 'off', timezone: 'America/St_Johns' };

/**
 * Starts the server on its data directory, after stopping any that a killed start left behind. Throws if it does not
 * come up.
 */
export async function startEmbedded(options: EmbeddedOptions): Promise<EmbeddedPostgres> {
  const programs = await findPrograms(options.directory, options.watching);
  await stopOrphan(options.directory);
  const created = !existsSync(options.directory);
  if (created) await initialiseCluster(programs, options);
  else handOver(options.directory, programs);
  return run(programs, options, await choosePort(options.port), created);
}

/** A copy that root made without `cp -a` belongs to root, as whom PostgreSQL does not run. */
function handOver(directory: string, { user }: Programs): void {
  if (user !== undefined && statSync(directory).uid === 0)
    execFileSync('chown', ['-R', `${user.uid}:${user.gid}`, realpathSync(directory)]);
}

async function run(
  programs: Programs,
  options: EmbeddedOptions,
  port: number,
  created: boolean,
): Promise<EmbeddedPostgres> {
  const server = spawnServer(programs, options, port);
  const ended = new Promise<string>((resolve) => {
    server.once('exit', (code, signal) => resolve(`PostgreSQL exited (${signal ?? `exit code ${code}`})`));
  });
  await untilReady(server, ended);
  const lines = createInterface(server.stderr!).on('line', (line) => {
    // Statement errors and their details can quote a learner's data. The sender of the statement logs its failure
    // instead.
    const told = /^[^[]+\[\d+\] ((?:LOG|WARNING|FATAL|PANIC): .*)/.exec(line)?.[1];
    if (told !== undefined) options.log?.(`PostgreSQL: ${told}`);
  });
  const stop = (how: 'cleanly' | 'at once') => {
    lines.removeAllListeners('line');
    return stopServer(server, ended, how);
  };
  return {
    databaseUrl: `postgresql://${role}:${options.password}@127.0.0.1:${port}/${role}`,
    port,
    build: programs.build,
    created,
    ended,
    stop: () => stop('cleanly'),
    abandon: () => stop('at once'),
    startAgain: () => stopOrphan(options.directory).then(() => run(programs, options, port, false)),
  };
}

/**
 * A server in a temporary directory, for tests and comparisons: gone, with all its data, when `action` has returned.
 */
export async function withScratchPostgres<T>(
  action: (databaseUrl: string) => Promise<T>,
  { disposable = false } = {},
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-scratch-'));
  try {
    const postgres = await startEmbedded({
      directory: join(folder, 'postgres'),
      password: randomBytes(16).toString('hex'),
      disposable,
    });
    try {
      return await action(postgres.databaseUrl);
    } finally {
      await postgres.stop();
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Before it becomes the server, the shell forks a watcher, which asks for a fast shutdown when its standard input
 * closes. We hold the other end of that pipe, so the server stops however we end, even by kill -9. Its own session
 * keeps the terminal's Ctrl-C from reaching it before the site and the worker are done.
 */
const startScript = `exec 3<&0; ( { cat <&3 >/dev/null 2>&1; kill -INT $$ 2>/dev/null; } & ); exec "$@" </dev/null 3<&-`;

function spawnServer(programs: Programs, { directory, disposable }: EmbeddedOptions, port: number): ChildProcess {
  const settings = disposable ? disposableSettings : serverSettings;
  const flags = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
  const command = [programs.postgres, '-D', programs.seenFromInside(directory), '-p', String(port), ...flags];
  return spawn('/bin/sh', ['-c', startScript, 'sh', ...command], {
    cwd: directory,
    detached: true,
    env: programs.environment,
    stdio: ['pipe', 'ignore', 'pipe'],
    ...programs.user,
  });
}

/**
 * PostgreSQL says that it is ready in its data directory's postmaster.pid, and in its log, which is what we read: no
 * polling.
 */
function untilReady(server: ChildProcess, ended: Promise<string>): Promise<void> {
  return new Promise((resolve, reject) => {
    let log = '';
    server.stderr!.setEncoding('utf8').on('data', (text: string) => {
      log = (log + text).slice(-4000);
      if (log.includes('ready to accept connections')) resolve();
    });
    server.once('error', reject);
    void ended.then((line) => reject(new Error(`${line} before it was ready:\n${log.trim()}`)));
  });
}
