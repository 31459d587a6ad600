/** Reads the worked example from a kata's prompt, so that tests replay the figures that learners see. */
import { join } from 'node:path';
import { readKataTexts } from '../kata-files/read-kata.ts';

interface Example {
  /** The cells of the example's table, without its header. */
  rows: string[][];
  /** The groups that `pattern` captures in the example. Throws if it does not match. */
  read: (pattern: RegExp) => string[];
}

/** Throws if the prompt has no "Example" section. */
export async function readExample(slug: string): Promise<Example> {
  const { prompt } = await readKataTexts(slug);
  const text = prompt.split(/^## /m).find((section) => section.startsWith('Example\n'));
  if (text === undefined) throw new Error(`The prompt of ${slug} has no section "Example"`);
  const table = text.split('\n').filter((line) => line.startsWith('|'));
  return {
    rows: table.slice(2).map((line) => line.split(/\s*\|\s*/).slice(1, -1)),
    read(pattern) {
      const found = pattern.exec(text);
      if (!found) throw new Error(`The example of ${slug} does not match ${String(pattern)}`);
      return found.slice(1);
    },
  };
}

/**
 * Imports a reference solution. The path is computed because solutions only type-check in the editor's setup, not in
 * the project's.
 */
export const importSolution = async <Exports>(slug: string, file: string): Promise<Exports> =>
  (await import(join(import.meta.dirname, '../katas', slug, 'solutions', file))) as Exports;
