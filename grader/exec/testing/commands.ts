/** Commands for tests and benchmarks to judge. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '#ops/commands/help/shell-word.cjs';

export const kataFile = (kata: string, file: string): string =>
  join(import.meta.dirname, '../../../content/katas', kata, file);

const programFile = (name: string): string => join(import.meta.dirname, 'programs', `${name}.ts`);

/** A Node.js program that speaks the protocol for the JavaScript module in `file`. */
export function wrapping(kata: string, file: string): string {
  const wrapper = programFile(existsSync(programFile(kata)) ? kata : 'remote');
  return [process.execPath, wrapper, file].map(shellWord).join(' ');
}
