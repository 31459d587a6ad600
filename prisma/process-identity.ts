/** Tells a process from a later one with the same number, on systems without /proc. */
import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';

export interface ProcessIdentity {
  /** The program's file name, without its folder. */
  name: string;
  /** In whole seconds since 1970. */
  startedSeconds: number;
}

/** Asks `ps`. Returns undefined if there is no such process, or if `ps` fails. */
export function identifyProcess(pid: number): ProcessIdentity | undefined {
  const { stdout } = spawnSync('ps', ['-ww', '-o', 'lstart=', '-o', 'comm=', '-p', String(pid)], {
    env: { ...process.env, LC_ALL: 'C', TZ: 'UTC' },
    encoding: 'utf8',
  });
  return parseIdentity(stdout ?? '');
}

/** Reads a line such as `Thu Mar  5 09:41:07 2020     /opt/My Programs/postgres`. Linux prints the name alone. */
export function parseIdentity(line: string): ProcessIdentity | undefined {
  const [, date, program] = /^\s*(\w+ +\w+ +\d+ [\d:]+ \d{4}) +(.+)/.exec(line) ?? [];
  const startedSeconds = Date.parse(`${date} UTC`) / 1000;
  return program === undefined || Number.isNaN(startedSeconds)
    ? undefined
    : { name: basename(program.trim()), startedSeconds };
}

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // EPERM means that it is alive and belongs to another user.
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
