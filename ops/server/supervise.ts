import { spawn } from 'node:child_process';
import { root } from '../build/root.ts';
import { keepRunning, type Running } from './keep-running.ts';

/** A process that is restarted whenever it exits unexpectedly. */
export interface Supervised {
  /** Resolves when the process first reports ready. Rejects if it exits before that. */
  ready: Promise<void>;
  /** Asks the process to stop, kills it after `stopTimeoutMs`, and resolves once it is gone. */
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

const stopTimeoutMs = 8000;

/**
 * Starts a process and keeps it running. It gets its own session, so the terminal's Ctrl-C reaches only the supervisor,
 * which then stops things in order. If the supervisor vanishes, even by kill -9, the IPC channel closes. The process
 * must take that 'disconnect' as an order to stop.
 */
export function supervise(options: SuperviseOptions): Supervised {
  const { name, env, log, onStart, onMessage, onExit } = options;
  const ready = Promise.withResolvers<void>();
  ready.promise.catch(() => {});

  function start(): Running {
    const child = spawn(process.execPath, options.arguments, {
      cwd: root,
      detached: true,
      env,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    if (child.pid !== undefined) onStart?.(child.pid);
    child.on('message', (message) => (message === 'ready' ? ready.resolve() : onMessage?.(message)));
    const ended = new Promise<string>((resolve) => {
      child.once('exit', (code, signal) => {
        onExit?.();
        const how = signal ?? `exit code ${code}`;
        resolve(`${name} exited (${how})`);
        ready.reject(new Error(`${name} exited before it was ready (${how})`));
      });
    });
    async function stop(): Promise<void> {
      child.kill('SIGTERM');
      const insist = setTimeout(() => child.kill('SIGKILL'), stopTimeoutMs);
      await ended;
      clearTimeout(insist);
    }
    return { ended, stop, startAgain: async () => start() };
  }

  return { ready: ready.promise, stop: keepRunning(start(), { log }).stop };
}
