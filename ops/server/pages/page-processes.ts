/** Keeps the page processes running, and chooses one for each request. */
import { Agent } from 'node:http';
import { siteStartVariable } from '#contract/site/site-process.ts';
import { serverFlags } from '../process-tuning.ts';
import { supervise } from '../supervise.ts';
import { type Listening, removeSocket } from './page-socket.ts';

/** A page process that listens. After a restart there is a new one. */
export interface PageProcess extends Listening {
  pid: number;
  /** Holds the connections to it open. */
  agent: Agent;
  /** How many requests it is answering. */
  busy: number;
}

export interface PageProcesses {
  /** Resolves once all have started. Rejects if one exits before that. */
  ready: Promise<unknown>;
  /** Those that listen now, always in the same order. */
  running(): PageProcess[];
  stop(): Promise<unknown>;
}

/** `module` is the program's path from the repository's root. */
export function startPageProcesses(
  count: number,
  module = 'ops/server/pages/main.ts',
  log: (line: string) => void = (line) => console.error(line),
): PageProcesses {
  const places = Array<PageProcess | null>(count).fill(null);
  const supervised = places.map((_, place) => {
    let pid = 0;
    return supervise({
      name: 'A page process',
      // In development, Next hands its flags to workers through NODE_OPTIONS, which refuses these.
      arguments: process.env.NODE_ENV === 'production' ? [...serverFlags, module] : [module],
      env: { ...process.env, [siteStartVariable]: String(performance.timeOrigin) },
      log,
      onStart: (started) => (pid = started),
      onMessage(message) {
        const { socketPath } = message as Partial<Listening>;
        if (socketPath !== undefined)
          places[place] = { socketPath, pid, agent: new Agent({ keepAlive: true }), busy: 0 };
      },
      onExit() {
        const gone = places[place];
        places[place] = null;
        // A killed process could not do this itself.
        if (gone) removeSocket(gone.socketPath);
      },
    });
  });
  const running = (): PageProcess[] => places.filter((page) => page !== null);
  // A process that hangs would not notice that the front has gone. In development it has compilers to stop first.
  const lastSignal = process.env.NODE_ENV === 'production' ? 'SIGKILL' : 'SIGTERM';
  process.once('exit', () => running().forEach((page) => end(page, lastSignal)));
  const ready = Promise.all(supervised.map(({ ready }) => ready));
  ready.catch(() => {});
  return {
    ready,
    running,
    stop: () => Promise.all(supervised.map((one) => one.stop())),
  };
}

/** Unless the front is stopping, a new process with a new socket takes its place. */
export function end({ pid, socketPath }: PageProcess, signal: NodeJS.Signals): void {
  removeSocket(socketPath);
  try {
    process.kill(pid, signal);
  } catch {
    // It has ended already.
  }
}

/**
 * These pages keep a limit in memory, which holds only if one process answers them all: rosters are counted and read
 * one at a time, and guesses at records' links are counted (app/_server/requests/limit/limits.ts).
 */
const inOneProcess = /^POST \/cohorts\/\[id\]\/people$| \/records\/\[token\]$/;

/** The least busy process, and of those the first, which is the warmest. `address` is a method and a route's name. */
export function choose<Process extends { busy: number }>(running: Process[], address: string): Process | undefined {
  if (inOneProcess.test(address)) return running[0];
  return running.reduce((best, other) => (other.busy < best!.busy ? other : best), running[0]);
}
