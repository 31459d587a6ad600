/**
 * Sources for tests, by default for the first kata: its solutions and mutants, and solutions with one statement added.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mutantsOf } from '#content/testing/mutants.ts';

const katas = join(import.meta.dirname, '../../../content/katas');
const read = (path: string, kata = 'logical-clocks'): string => readFileSync(join(katas, kata, path), 'utf8');

export const correct = read('solutions/class-and-loops.ts');
export const correctElection = read('solutions/closures.ts', 'raft-election');
export const correctPayments = read('solutions/waits-with-sleep.ts', 'idempotent-payments');
export const starter = read('starter.ts');

const mutants = await mutantsOf('logical-clocks');
/** A mutant, and the first rule that it breaks. */
export const mutant = (name: string) => mutants.find(({ file }) => file === name)!;

/** `correct` with a statement at the start of every local event, and that statement's line. */
export function inLocalEvent(statement: string): { source: string; line: number } {
  const head = /localEvent\(\)[^{]*\{\n/;
  const source = correct.replace(head, (found) => `${found}    ${statement}\n`);
  if (source === correct) throw new Error('The correct solution has no localEvent of this form.');
  return { source, line: source.slice(0, source.indexOf(statement)).split('\n').length };
}

/** `correct` with a statement at its end, which runs when the module loads. */
export const atLoad = (statement: string): string => `${correct}\n${statement}\n`;
