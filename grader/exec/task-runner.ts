/** Runs tasks in the judge's thread, and starts the program afresh for each. The main thread enforces the timeouts. */
import { on } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';
import type { Settled } from '../sandbox/processes/cut-short.ts';
import { cells } from './link.ts';
import { type ProcessExit, type Running, startProcess } from './process.ts';
import type { Timeouts } from './protocol.ts';
import type { TaskAnswer, Reply, Tasks } from './tasks.ts';

/** `settled` is the verdict that the judge had reached on its way, if any. */
export type TaskResult<Result> = TaskAnswer<Result> & { exit: ProcessExit; settled?: Settled | undefined };

export type RunTask = <Name extends keyof Tasks>(
  name: Name,
  task: Parameters<Tasks[Name]>[0],
) => Promise<TaskResult<ReturnType<Tasks[Name]>>>;

export type Progress =
  | { kind: 'progress'; schedules: number; of: number }
  /** The program has taken some seconds, and not yet answered `hello`. */
  | { kind: 'slow-start' }
  | { kind: 'replaying' };

export interface TaskRunnerOptions {
  kata: string;
  command: string;
  timeouts: Timeouts;
  /** Whether the thread will load isolated-vm, for a folder kata's suite. */
  hostsIsolate: boolean;
  /** Ends the program, and then rejects the task. */
  signal?: AbortSignal | undefined;
  onProgress?: ((progress: Progress) => void) | undefined;
}

/** Lends `use` a thread for its tasks, which must come one after another. */
export async function withTaskRunner<T>(options: TaskRunnerOptions, use: (runTask: RunTask) => Promise<T>): Promise<T> {
  const { kata, command, signal, onProgress } = options;
  if (options.hostsIsolate) collectGarbageAtOnce();
  const thread = new Worker(new URL('./thread/main.ts', import.meta.url));
  // Throws if the thread fails, even between two tasks.
  const replies = on(thread, 'message');
  const answer = async (): Promise<TaskAnswer<unknown> & { settled: Settled | undefined }> => {
    let settled: Settled | undefined;
    for (;;) {
      const [reply] = (await replies.next()).value as [Reply];
      if (reply.kind === 'progress') onProgress?.(reply);
      else if (reply.kind === 'settled') settled = { ...settled, ...reply };
      else return { ...reply, settled };
    }
  };
  const runTask = async (name: keyof Tasks, task: unknown): Promise<TaskResult<unknown>> => {
    signal?.throwIfAborted();
    if (name !== 'judge') onProgress?.({ kind: 'replaying' });
    const running = await startProcess(command);
    const watching = watch(running, options);
    thread.postMessage({ name, task, kata, link: running.link });
    const [answered] = await Promise.allSettled([answer()]);
    clearInterval(watching);
    const exit = await running.stop();
    signal?.throwIfAborted();
    if (answered.status === 'rejected') throw answered.reason;
    return { ...answered.value, exit };
  };
  try {
    return await use(runTask as RunTask);
  } finally {
    await thread.terminate();
  }
}

/**
 * When a thread ends, isolated-vm forgets it first, and V8 then finishes any garbage collection that is under way. That
 * calls isolated-vm's finalisers, which abort the process. Without incremental marking, no collection is ever left
 * half done, however the thread ends. The flag applies to the whole process, and stays set.
 */
const collectGarbageAtOnce = (): void => setFlagsFromString('--no-incremental-marking');

const tickMs = 100;
const slowStartMs = 5_000;
/** After this, a halted thread must be blocked in a write, to a program that does not read. */
const haltMs = 2_000;

/** It counts ticks rather than reading the clock, so that Ctrl+Z or a closed lid does not look like a hang. */
function watch(running: Running, { timeouts, signal, onProgress }: TaskRunnerOptions): NodeJS.Timeout {
  let progress = 0;
  let stillMs = 0;
  let haltedMs = 0;
  return setInterval(() => {
    const now = Atomics.load(running.link.shared, cells.progress);
    stillMs = now === progress ? stillMs + tickMs : 0;
    progress = now;
    if (progress === 0 && stillMs === slowStartMs) onProgress?.({ kind: 'slow-start' });
    if (haltedMs === 0 && !signal?.aborted && stillMs < (progress === 0 ? timeouts.startMs : timeouts.eventMs)) return;
    running.halt();
    haltedMs += tickMs;
    if (haltedMs > haltMs) running.kill();
  }, tickMs);
}
