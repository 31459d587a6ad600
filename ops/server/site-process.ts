/** What the front and the page processes have in common: their log, and how they stop. */
import type { Server } from 'node:http';
import { stripVTControlCharacters } from 'node:util';
import { describeError, oneLine } from '#contract/log/log-text.ts';
import { createLog, type Log } from '#contract/log/log.ts';
import { requestContext } from './watch-requests.ts';

export const isDevelopment = process.env.NODE_ENV !== 'production';

export function openSiteLog(): Log {
  const log = createLog('site', { context: requestContext });
  // In development Next's own output, with its excerpts of code, is the more useful.
  if (!isDevelopment) sendConsoleTo(log);
  return log;
}

/** Next uses `log` for chatter, such as how long its configuration took to load. */
const levels = { debug: 'debug', log: 'debug', info: 'info', warn: 'warn', error: 'error' } as const;

/**
 * Next, next-auth and our own pages report through `console`. This makes each report one line of the log, with its time
 * and request id.
 */
export function sendConsoleTo(log: Log, target: Pick<Console, keyof typeof levels> = console): void {
  for (const method of Object.keys(levels) as (keyof typeof levels)[])
    target[method] = (...parts: unknown[]): void => {
      const error = parts.find((part) => part instanceof Error);
      const { message = '', ...fields } = error ? describeError(error) : {};
      // Objects are left out: they may hold a request's body. So is the symbol that Next puts first.
      const words = parts.filter((part) => typeof part === 'string' || typeof part === 'number').join(' ');
      const text = `${oneLine(stripVTControlCharacters(words)).replace(/^[⨯⚠✓]\s*/, '')} ${message}`.trim();
      if (text !== '') log[levels[method]](fields, text);
    };
}

/** How long open requests may continue after a stop. Event streams never end by themselves. */
const graceMs = 1500;

/** Exits on a signal, or when the parent process is gone. `finish` runs once the server has no requests left. */
export function stopWhenTold(server: Server, finish: () => Promise<unknown> = async () => {}): void {
  let stopping = false;
  const stop = (): void => {
    if (stopping) return;
    stopping = true;
    server.close(() => void finish().finally(() => process.exit(0)));
    server.closeIdleConnections();
    setTimeout(() => server.closeAllConnections(), graceMs);
    setTimeout(() => process.exit(0), graceMs + 500);
  };
  process.on('SIGTERM', stop).on('SIGINT', stop).once('disconnect', stop);
  // The parent may have died while this process loaded its modules.
  if (process.connected === false) stop();
}
