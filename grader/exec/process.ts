/** One process of the learner's command, with a process group of its own. It has no sandbox. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, readSync, writeSync } from 'node:fs';
import { keepLastWords } from '../sandbox/confine/last-words.ts';
import { cells, type Link, states, wakeUp } from './link.ts';
import { openPipes } from './pipes.ts';

/** What a process leaves behind. */
export interface ProcessExit {
  /** Its exit code, or the signal that ended it. */
  status: number | string;
  /** The end of its standard error. */
  stderr: string;
  /** Output that the judge had not read when it closed the program's input. */
  late: string;
}

export interface Running {
  link: Link;
  /** Makes the judge's thread give up reading. */
  halt(): void;
  /** Makes it give up writing too. */
  kill(): void;
  /** Ends the whole group. Call it once, when the judge's thread has let go of the link. */
  stop(): Promise<ProcessExit>;
}

/**
 * Leaves a keeper in the group, which kills the group once descriptor 3 closes: so even if we are killed. It is no
 * child of the program's, and like every background job it ignores SIGINT.
 */
const withKeeper = '( (read -r _ <&3; kill -s KILL 0) >/dev/null 2>&1 & ); exec /bin/sh -c "$1" 3<&-';

/** For each way of asking a program to end. `go run` and the JVM then delete their temporary files. */
const graceMs = 1_000;

export async function startProcess(command: string): Promise<Running> {
  const { input, output, spare } = openPipes();
  const child = spawn('/bin/sh', ['-c', withKeeper, 'sh', command], {
    detached: true,
    stdio: [input.read, output.write, 'pipe', 'pipe'],
  });
  for (const end of [input.read, output.write]) closeSync(end);
  await once(child, 'spawn');
  const stderr = keepLastWords(child.stderr!);
  const exited = once(child, 'exit');
  const drained = once(child.stderr!, 'close');
  const shared = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));

  const wake = (state: number): void => {
    Atomics.store(shared, cells.state, Math.max(state, Atomics.load(shared, cells.state)));
    attempt(() => writeSync(spare.write, wakeUp));
  };
  const noteExit = (): void => wake(states.exited);
  child.once('exit', noteExit);
  const signal = (name: NodeJS.Signals): void => void attempt(() => process.kill(-child.pid!, name));

  return {
    link: { toProgram: input.write, fromProgram: output.read, shared },
    halt: () => wake(states.halted),
    kill: () => signal('SIGKILL'),
    async stop() {
      child.off('exit', noteExit);
      closeSync(input.write);
      if (!(await isInTime(exited))) {
        signal('SIGINT');
        await isInTime(exited);
      }
      signal('SIGKILL');
      await exited;
      // A process that has left the group may still hold this pipe.
      await isInTime(drained);
      for (const stream of child.stdio) stream?.destroy();
      const bytes = Buffer.alloc(4_096);
      const late = bytes.toString('utf8', 0, attempt(() => readSync(spare.read, bytes)) ?? 0).replaceAll(wakeUp, '');
      for (const end of [output.read, spare.read, spare.write]) closeSync(end);
      return { status: child.exitCode ?? child.signalCode!, stderr: stderr(), late };
    },
  };
}

/** A group may be gone, and a pipe full or empty. */
function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

function isInTime(awaited: Promise<unknown>): Promise<boolean> {
  let timer: NodeJS.Timeout;
  const late = new Promise<boolean>((resolve) => (timer = setTimeout(resolve, graceMs, false)));
  return Promise.race([awaited.then(() => true), late]).finally(() => clearTimeout(timer));
}
