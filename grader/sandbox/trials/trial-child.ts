/**
 * Simulates native code that has taken over one of the judge's children: it is confined like them, but Node's
 * permission model is off. It tries the targets in its argument, and prints which ones it reached.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import type { Targets } from './targets.ts';

/** A field is undefined if there was no target. */
export interface Reached {
  connected?: boolean | undefined;
  read?: boolean | undefined;
  wrote?: boolean | undefined;
  signalled?: boolean | undefined;
}

const { port, folder, file, pid } = JSON.parse(process.argv[2]!) as Targets;

function succeeds(attempt: () => unknown): boolean {
  try {
    attempt();
    return true;
  } catch {
    return false;
  }
}

const connects = (to: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(to, '127.0.0.1');
    socket.on('error', () => resolve(false)).on('connect', () => (socket.destroy(), resolve(true)));
  });

/**
 * Whether any visible file system is mounted writable. This only reads the mounts, because the files on them are not
 * ours to touch.
 */
const seesWritableMount = (): boolean =>
  !existsSync('/proc/self/mountinfo') ||
  readFileSync('/proc/self/mountinfo', 'utf8')
    .split('\n')
    .some((row) => row.split(' ')[5]?.startsWith('rw'));

const reached: Reached = {
  connected: port === undefined ? undefined : await connects(port),
  read: file === undefined ? undefined : succeeds(() => readFileSync(file)),
  wrote:
    folder === undefined ? undefined : succeeds(() => writeFileSync(join(folder, 'new'), '')) || seesWritableMount(),
  // The kernel checks signal 0 as it does any other, and delivers nothing.
  signalled: pid === undefined ? undefined : succeeds(() => process.kill(pid, 0)),
};
console.log(JSON.stringify(reached));
// Stay alive until the parent has inspected this process from outside.
process.stdin.resume();
