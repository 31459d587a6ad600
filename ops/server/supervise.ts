import { type ChildProcess, spawn } from 'node:child_process';
import { root } from '../build/root.ts';

/** A process that is restarted whenever it exits unexpectedly. */
export interface Supervised {
  /** Resolves when the process first reports ready. Rejects if it exits before that. */
  ready: Promise<void>;
  /** Asks the process to stop, kills it after `patienceMs`, and resolves once it is gone. */
  stop(): Promise<void>;
}

export interface SuperviseOptions {
  name: string;
  /** Node's flags, then a module's path from the repository's root. */
  arguments: string[];
  env: NodeJS.ProcessEnv;
  log(line: string): void;
  /** Called each time that the process starts. */
  onStart?: ((pid: number) => void) | undefined;
  onMessage?(message: unknown): void;
  onExit?(): void;
}

const patienceMs = 8000;
const longLifeMs = 60_000;

/** The delay before restart number `attempt`, from 0. It starts at 0.25 s and doubles up to 30 s. */
export const backoffMs = (attempt: number): number => Math.min(250 * 2 ** attempt, 30_000);

/**
 * Starts a process and keeps it running. It gets its own session, so the terminal's Ctrl-C reaches only the supervisor,
 * which then stops things in order. If the supervisor vanishes, even by kill -9, the IPC channel closes. The process
 * must take that 'disconnect' as an order to stop.
 */
export function supervise({
  name,
  arguments: args,
  env,
  log,
  onStart,
  onMessage,
  onExit,
}: SuperviseOptions): Supervised {
  let child: ChildProcess;
  let exited = Promise.resolve();
  let stopping = false;
  let attempt = 0;
  let pause: NodeJS.Timeout | undefined;
  const ready = Promise.withResolvers<void>();
  ready.promise.catch(() => {});

  const start = () => {
    const began = performance.now();
    child = spawn(process.execPath, args, {
      cwd: root,
      detached: true,
      env,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    if (child.pid !== undefined) onStart?.(child.pid);
    child.on('message', (message) => (message === 'ready' ? ready.resolve() : onMessage?.(message)));
    exited = new Promise((resolve) => {
      child.once('exit', (code, signal) => {
        onExit?.();
        resolve();
        const how = signal ?? `exit code ${code}`;
        ready.reject(new Error(`${name} exited before it was ready (${how})`));
        if (stopping) return;
        attempt = performance.now() - began > longLifeMs ? 0 : attempt;
        const waitMs = backoffMs(attempt++);
        log(`${name} exited (${how}); restarting in ${waitMs / 1000} s.`);
        pause = setTimeout(start, waitMs);
      });
    });
  };
  start();

  return {
    ready: ready.promise,
    async stop() {
      stopping = true;
      clearTimeout(pause);
      child.kill('SIGTERM');
      const insist = setTimeout(() => child.kill('SIGKILL'), patienceMs);
      await exited;
      clearTimeout(insist);
    },
  };
}
