/** Keeps the built-in PostgreSQL running. The site and the worker wait for it, and reconnect by themselves. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { EmbeddedPostgres } from '#prisma/embedded/server.ts';
import { backoffMs } from '../supervise.ts';

type Server = Pick<EmbeddedPostgres, 'ended' | 'stop'> & { startAgain(): Promise<Server> };

export type Note = (line: string, level: 'info' | 'warn' | 'error') => void;

export interface KeptPostgres {
  /** Resolves with the reason once the server cannot be started again. */
  failed: Promise<string>;
  stop(): Promise<void>;
}

/** About a minute and a half. After that a service manager should see a failure, not a site that answers nothing. */
const triesAllowed = 9;
const longLifeMs = 60_000;

export function keepPostgres(first: Server, log: Note, pauseMs = backoffMs): KeptPostgres {
  const stopping = new AbortController();
  const failed = Promise.withResolvers<string>();
  let server = first;
  let starting: Promise<unknown> = Promise.resolve();

  async function keep(): Promise<void> {
    let tries = 0;
    for (;;) {
      const began = performance.now();
      let reason: string | undefined = await server.ended;
      if (performance.now() - began > longLifeMs) tries = 0;
      while (reason !== undefined) {
        if (stopping.signal.aborted) return;
        if (tries === triesAllowed) return failed.resolve(reason);
        log(`${reason}; restarting in ${pauseMs(tries) / 1000} s.`, 'error');
        await sleep(pauseMs(tries++), undefined, { signal: stopping.signal }).catch(() => {});
        if (stopping.signal.aborted) return;
        reason = await (starting = server.startAgain().then(
          (again) => void (server = again),
          (error: Error) => error.message,
        ));
      }
      log('PostgreSQL is running again.', 'info');
    }
  }
  void keep();

  return {
    failed: failed.promise,
    async stop() {
      stopping.abort();
      await starting;
      await server.stop();
    },
  };
}
