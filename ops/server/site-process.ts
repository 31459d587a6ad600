/** What the front and the page processes have in common: their log, and how they stop. */
import type { Server } from 'node:http';
import { createLog, type Log } from '#contract/log/log.ts';
import { sendConsoleTo } from './console-to-log.ts';
import { requestContext } from './watch-requests.ts';

export const isDevelopment = process.env.NODE_ENV !== 'production';

export function openSiteLog(): Log {
  const log = createLog('site', { context: requestContext });
  // In development Next's own output, with its excerpts of code, is the more useful.
  if (!isDevelopment) sendConsoleTo(log);
  return log;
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
