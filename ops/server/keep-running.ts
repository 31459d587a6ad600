/** The restart loop behind every supervised process: the site, its page processes, the workers and PostgreSQL. */
import { setTimeout as sleep } from 'node:timers/promises';
import { minuteMs } from '#contract/time-units.ts';

/** One life of a process. */
export interface Running {
  /** Resolves with a line that says how it ended. */
  ended: Promise<string>;
  stop(): Promise<void>;
  startAgain(): Promise<Running>;
}

interface Restarts {
  log(line: string): void;
  onRestart?(): void;
  /** How many restarts in a row may fail or be short-lived. By default, the loop never gives up. */
  triesMax?: number;
  pauseMs?(tries: number): number;
}

interface Kept {
  /** Resolves with the last reason once the loop gives up. */
  failed: Promise<string>;
  stop(): Promise<void>;
}

/** After a life this long, the tries count from 0 again. */
const longLifeMs = minuteMs;
const backoffMs = (tries: number): number => Math.min(250 * 2 ** tries, 30_000);

export function keepRunning(first: Running, { log, onRestart, triesMax, pauseMs = backoffMs }: Restarts): Kept {
  const stopping = new AbortController();
  const failed = Promise.withResolvers<string>();
  let running = first;
  let starting: Promise<unknown> = Promise.resolve();

  async function keep(): Promise<void> {
    let tries = 0;
    for (;;) {
      const began = performance.now();
      let reason: string | undefined = await running.ended;
      if (performance.now() - began > longLifeMs) tries = 0;
      while (reason !== undefined) {
        if (stopping.signal.aborted) return;
        if (tries === triesMax) return failed.resolve(reason);
        log(`${reason}; restarting in ${pauseMs(tries) / 1000} s.`);
        await sleep(pauseMs(tries++), undefined, { signal: stopping.signal }).catch(() => {});
        if (stopping.signal.aborted) return;
        reason = await (starting = running.startAgain().then(
          (again) => void (running = again),
          (error: Error) => error.message,
        ));
      }
      onRestart?.();
    }
  }
  void keep();

  return {
    failed: failed.promise,
    async stop() {
      stopping.abort();
      await starting;
      await running.stop();
    },
  };
}
