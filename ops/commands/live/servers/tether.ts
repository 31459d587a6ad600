/** Starts processes that cannot outlive this one, however it ends. */
import { type ChildProcess, spawn } from 'node:child_process';
import type { Duplex } from 'node:stream';
import { keepLastWords } from '#grader/sandbox/confine/last-words.ts';

/**
 * The shell leaves a watcher behind and becomes the program. The watcher waits for the pipe on descriptor 3 to close,
 * which the kernel does even if we are killed. It then kills the program, removes its folder, and kills the rest of the
 * process group. A watcher inside the program could do none of this while the program is paused.
 */
const script = `
folder=$1; shift
(
  read -r nothing <&3
  kill -KILL $$
  [ -z "$folder" ] || rm -rf -- "$folder" || { sleep 1; rm -rf -- "$folder"; }
  kill -KILL 0
) >/dev/null 2>&1 4>&- &
exec "$@" 3<&-`;

export interface Tethered {
  child: ChildProcess;
  /** Resolves when the program has ended, with a signal's name or `exit N`. */
  ended: Promise<string>;
  /** The tail of its stderr. */
  lastWords: () => string;
  /** Kills it, and resolves once it and its folder are gone. */
  release(): Promise<void>;
}

interface Options {
  /**
   * It gets no other variable but PATH: the user's own could make a server listen elsewhere, or a client use a proxy.
   */
  env?: Record<string, string>;
  /** Its working directory, which goes with it. */
  folder?: string;
  /** Opens Node's message channel. */
  ipc?: boolean;
}

export function tether(command: readonly string[], { env, folder, ipc }: Options = {}): Tethered {
  const child = spawn('/bin/sh', ['-c', script, 'sh', folder ?? '', ...command], {
    cwd: folder,
    env: { PATH: `${process.env.PATH}:/usr/bin:/bin`, ...env } as unknown as NodeJS.ProcessEnv,
    // A process group of its own, so that Ctrl-C does not reach the watcher.
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe', ipc ? 'ipc' : 'ignore'],
  });
  const line = child.stdio[3] as Duplex;
  const watcherGone = new Promise((resolve) => line.on('error', resolve).on('close', resolve).resume());
  const ended = new Promise<string>((resolve) => {
    child.on('error', ({ message }) => resolve(message));
    child.on('exit', (code, signal) => resolve(signal ?? `exit ${code}`));
  });
  return {
    child,
    ended,
    lastWords: keepLastWords(child.stderr!),
    async release() {
      line.end();
      await Promise.all([ended, watcherGone]);
    },
  };
}
