/** Commands for tests and benchmarks to judge. */
import { join } from 'node:path';
import { shellWord } from '#ops/commands/grade/exec.ts';

export const kataFile = (kata: string, file: string): string =>
  join(import.meta.dirname, '../../../content/katas', kata, file);

/** A Node.js program that speaks the protocol for the JavaScript module in `file`. */
export const wrapping = (kata: string, file: string): string =>
  [process.execPath, join(import.meta.dirname, 'programs', `${kata}.ts`), file].map(shellWord).join(' ');
