/**
 * The log of the long-running processes: the site, the worker and their supervisor. It writes JSON lines, or readable
 * lines on a terminal.
 */
import { Console } from 'node:console';
import { hostname } from 'node:os';
import { pino, type Logger } from 'pino';
import { logLevelOf } from './log-level.ts';
import { readableLine, withoutSecrets } from './log-text.ts';

export type Log = Pick<Logger, 'debug' | 'info' | 'warn' | 'error'>;

export interface LogOptions {
  /** LOG_LEVEL unless given. */
  level?: string;
  readable?: boolean;
  write?(line: string): void;
  /** Called for every line, to add fields such as the current request's id. */
  context?(): object;
}

/**
 * Unlike the stream itself, a console survives a reader that has gone away. It is our own because the site redirects
 * the global one.
 */
const output = new Console(process.stdout);

/**
 * `name` says which process writes: `site`, `worker` or `start`. Use it as `log.warn('text')` or `log.info({ field },
 * 'text')`.
 */
export function createLog(name: string, options: LogOptions = {}): Log {
  const { level = process.env.LOG_LEVEL ?? '', readable = process.stdout.isTTY, context = () => ({}) } = options;
  const write = options.write ?? ((line: string) => output.log('%s', line));
  return pino(
    {
      level: logLevelOf(level) ?? 'info',
      base: { name, hostname: hostname(), pid: process.pid },
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      mixin: () => ({ ...context() }),
    },
    {
      write(json) {
        const line = withoutSecrets(json.trimEnd());
        write(readable ? readableLine(line) : line);
      },
    },
  );
}
