/**
 * Next, next-auth and our own pages report through `console`. This makes each report one line of the log, with its time
 * and request id.
 */
import { stripVTControlCharacters } from 'node:util';
import { describeError, oneLine } from '#contract/log/log-text.ts';
import type { Log } from '#contract/log/log.ts';

/** Next uses `log` for chatter, such as how long its configuration took to load. */
const levels = { debug: 'debug', log: 'debug', info: 'info', warn: 'warn', error: 'error' } as const;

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
