/**
 * The optional languages that an operator has chosen for one machine's workers. The choice is a file in the data
 * directory, apart from any toolchain: an upgrade replaces those, and the tests and `grade` build them too.
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { optionalLanguages, type Language } from '../language/languages.ts';

export interface ChoicePlace {
  dataDir: string;
  /** The variable ADDED_LANGUAGES, which overrides the file. An image sets it, because it has no data directory yet. */
  addedLanguages: string | undefined;
}

const fileIn = (dataDir: string): string => join(dataDir, 'languages');

/** Skips names that it does not know, such as a later release's. */
export function readAddedLanguages({ dataDir, addedLanguages }: ChoicePlace): Language[] {
  const names = (addedLanguages ?? readIfThere(fileIn(dataDir))).split(/[\s,]+/);
  return optionalLanguages.filter((language) => names.includes(language));
}

function readIfThere(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}

/** Replaces the file in one step, because a running worker may read it at any moment. */
export function writeAddedLanguages(dataDir: string, added: readonly Language[]): void {
  const next = `${fileIn(dataDir)}.${process.pid}`;
  try {
    writeFileSync(next, added.map((language) => `${language}\n`).join(''), { flush: true });
    renameSync(next, fileIn(dataDir));
  } finally {
    rmSync(next, { force: true });
  }
}
