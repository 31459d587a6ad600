import { lstatSync, readlinkSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { OperatorError } from '#contract/command/failure.ts';
import { identifyFolder } from '../folder-identity.ts';
import { identifyProcess } from '../process-identity.ts';
import { type PidFile, readPidFile } from './pid-file.ts';

/** Who has the pid in postmaster.pid now. The file outlives a power cut, and the system reuses pids. */
type Holder =
  | { kind: 'server'; pid: number }
  /** A server in another folder, such as the original of this copy. */
  | { kind: 'other-server' }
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
  if (holder.kind === 'stranger' || holder.kind === 'other-server')
    rmSync(join(directory, 'postmaster.pid'), { force: true });
  if (holder.kind !== 'server') return;
  // A copy of a link leads to the original's database, which our lock does not cover.
  if (lstatSync(directory).isSymbolicLink())
    throw new OperatorError(
      `${directory} is a link to a database that is running (process ${holder.pid}); stop it first, or replace the link with a copy.`,
    );
  const signals: Record<number, NodeJS.Signals> = { 0: 'SIGINT', 100: 'SIGQUIT' };
  for (let tries = 0; tries < 150; tries++) {
    if (signals[tries]) process.kill(holder.pid, signals[tries]);
    await sleep(100);
    if (findHolder(directory, platform).kind !== 'server') return;
  }
  throw new Error(`PostgreSQL (process ${holder.pid}) is still running in ${directory} and will not stop.`);
}

export function findHolder(directory: string, platform: string = process.platform): Holder {
  const file = readPidFile(directory);
  if (file === undefined) return { kind: 'unknown' };
  try {
    process.kill(file.pid, 0);
    return platform === 'linux' ? askProc(file, directory) : askPs(file, directory);
  } catch (error) {
    // In a container, even root may not inspect another user's process.
    const isHidden = (error as NodeJS.ErrnoException).code === 'EACCES';
    return { kind: isHidden && file.writtenHere === false ? 'other-server' : 'unknown' };
  }
}

function askProc({ pid }: PidFile, directory: string): Holder {
  if (!basename(readlinkSync(`/proc/${pid}/exe`)).startsWith('postgres')) return { kind: 'stranger' };
  return isSameFolder(`/proc/${pid}/cwd`, directory) ? { kind: 'server', pid } : { kind: 'other-server' };
}

function askPs(file: PidFile, directory: string): Holder {
  const identity = identifyProcess(file.pid);
  if (identity === undefined) return { kind: 'unknown' };
  const lagSeconds = file.startedSeconds - identity.startedSeconds;
  // A process that is younger than the file did not write it.
  if (!identity.name.startsWith('postgres') || lagSeconds < -1) return { kind: 'stranger' };
  // The file names another folder if it was copied, but also if its own folder was moved.
  if (!isSameFolder(file.directory, directory)) return { kind: file.writtenHere ? 'unknown' : 'other-server' };
  return lagSeconds <= startLagSeconds ? { kind: 'server', pid: file.pid } : { kind: 'unknown' };
}

const isSameFolder = (one: string, other: string): boolean => identifyFolder(one) === identifyFolder(other);
