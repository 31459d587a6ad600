/** The surroundings of a command that talks to a site. Tests bring their own. */
import { setTimeout as pause } from 'node:timers/promises';
import { exitCodes, UsageError } from '../grade/exit-code.ts';
import { shown } from '../grade/paint.ts';
import type { Site } from './ask-site.ts';
import type { Environment } from './read-site.ts';

export interface Terminal extends Pick<Site, 'clock' | 'warn'> {
  env: Environment;
  colours: boolean;
  print(text: string): void;
}

export const processTerminal: Terminal = {
  env: process.env,
  colours: process.stdout.isTTY && !process.env.NO_COLOR,
  print: console.log,
  warn: console.error,
  clock: { nowMs: () => performance.now(), pause },
};

/** Says why the command has no result, and returns its exit code. */
export function giveUp(terminal: Terminal, error: unknown): number {
  terminal.warn(shown((error as Error).message));
  return error instanceof UsageError ? exitCodes.usage : exitCodes.internalError;
}
