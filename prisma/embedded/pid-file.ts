/** Reads postmaster.pid, in which a running server describes itself. PostgreSQL's pidfile.h lists its lines. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

export interface PidFile {
  pid: number;
  /** The path that the server was given. */
  directory: string;
  /** Since 1970. */
  startedSeconds: number;
  port: number;
  /**
   * Whether the server wrote the file in this very folder, or else in one that was copied here. Undefined until it has
   * finished the file. This is only a hint, because a snapshot of a file system keeps its inode numbers.
   */
  writtenHere: boolean | undefined;
}

/** Undefined if the file is missing, unreadable or torn. */
export function readPidFile(folder: string): PidFile | undefined {
  try {
    const [pid, directory = '', started, port, , , memory = ''] = readFileSync(
      join(folder, 'postmaster.pid'),
      'utf8',
    ).split('\n');
    // To `kill`, zero and negative numbers mean whole groups of processes.
    if (!(Number(pid) > 0)) return undefined;
    // PostgreSQL takes its shared memory's key from the low 32 bits of the folder's inode number.
    const key = /\d+/.exec(memory)?.[0];
    const { ino } = statSync(folder, { bigint: true });
    const writtenHere = key === undefined ? undefined : BigInt.asUintN(32, BigInt(key)) === BigInt.asUintN(32, ino);
    return { pid: Number(pid), directory, startedSeconds: Number(started), port: Number(port), writtenHere };
  } catch {
    return undefined;
  }
}
