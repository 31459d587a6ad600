import { readFileSync, readlinkSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { identifyProcess } from '../process-identity.ts';

/** Who has the pid in postmaster.pid now. The file outlives a power cut, and the system reuses pids. */
type Holder =
  | { kind: 'server'; pid: number }
  | { kind: 'stranger' }
  /** No file, no such process, or one that we cannot inspect. */
  | { kind: 'unknown' };

/**
 * The server notes its start time itself, a little after the system does. macOS may first scan a new program for
 * several seconds.
 */
const startLagSeconds = 60;

/**
 * Stops a server that a killed start may have left on this data directory. The caller holds the directory's lock, so
 * any server here is an orphan. Waits at most 15 s, then reports which process is in the way.
 */
export async function stopOrphan(directory: string, platform: string = process.platform): Promise<void> {
  const holder = findHolder(directory, platform);
  // PostgreSQL would take any living process of its user for a running server, and refuse to start.
  if (holder.kind === 'stranger') rmSync(join(directory, 'postmaster.pid'), { force: true });
  if (holder.kind !== 'server') return;
  const signals: Record<number, NodeJS.Signals> = { 0: 'SIGINT', 100: 'SIGQUIT' };
  for (let tries = 0; tries < 150; tries++) {
    if (signals[tries]) process.kill(holder.pid, signals[tries]);
    await sleep(100);
    if (findHolder(directory, platform).kind !== 'server') return;
  }
  throw new Error(`PostgreSQL (process ${holder.pid}) is still running in ${directory} and will not stop.`);
}

function findHolder(directory: string, platform: string): Holder {
  try {
    // The file's first lines are the process number, the data directory and the start time (PostgreSQL's pidfile.h).
    const [number, noted = '', started] = readFileSync(join(directory, 'postmaster.pid'), 'utf8').split('\n');
    const pid = Number(number);
    // To `kill`, zero and negative numbers mean whole groups of processes.
    if (!(pid > 0)) return { kind: 'unknown' };
    process.kill(pid, 0);
    if (platform === 'linux') {
      const isPostgres = basename(readlinkSync(`/proc/${pid}/exe`)).startsWith('postgres');
      const isHere = isSameFolder(`/proc/${pid}/cwd`, directory);
      return isPostgres && isHere ? { kind: 'server', pid } : { kind: 'stranger' };
    }
    const identity = identifyProcess(pid);
    if (identity === undefined) return { kind: 'unknown' };
    const lagSeconds = Number(started) - identity.startedSeconds;
    // A process that is younger than the file did not write it.
    if (!identity.name.startsWith('postgres') || lagSeconds < -1) return { kind: 'stranger' };
    // A copy of a running installation names the original's server.
    const isHere = isSameFolder(noted, directory);
    return isHere && lagSeconds <= startLagSeconds ? { kind: 'server', pid } : { kind: 'unknown' };
  } catch {
    return { kind: 'unknown' };
  }
}

/** By inode, because links and mounts give one folder several paths. */
function isSameFolder(one: string, other: string): boolean {
  const [first, second] = [statSync(one, { bigint: true }), statSync(other, { bigint: true })];
  return first.dev === second.dev && first.ino === second.ino;
}
