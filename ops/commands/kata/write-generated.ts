/** Writes the folder `generated` afresh, and a tsconfig.json if there is none. */
import { existsSync, lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { generatedFiles, gitignore, tsconfig } from '#content/folder-files/generated-files.ts';
import type { Program } from '#content/folder-files/parse-mutants.ts';
import type { Description } from '#contract/folder/description.ts';
import { root } from '#ops/build/root.ts';

/** Throws if it cannot write, or the author has a `generated` of their own. */
export function writeGenerated(folder: string, description: Description, mutants: readonly Program[] = []): void {
  const generated = join(folder, 'generated');
  if (isTaken(generated) && !isOurs(generated)) throw new Error('kata did not write it. Rename or delete it');
  const files = generatedFiles(root, description, mutants);
  // Deleting first also removes any link, which a write would follow out of the folder.
  rmSync(generated, { recursive: true, force: true });
  for (const [path, text] of files) {
    mkdirSync(dirname(join(generated, path)), { recursive: true });
    writeFileSync(join(generated, path), text);
  }
  if (!isTaken(join(folder, 'tsconfig.json'))) writeFileSync(join(folder, 'tsconfig.json'), tsconfig);
}

const isTaken = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

/** A copy may have lost its hidden files, so the kit counts too. */
function isOurs(generated: string): boolean {
  const mark = join(generated, '.gitignore');
  if (existsSync(join(generated, 'types/kit.d.ts'))) return true;
  return lstatSync(mark, { throwIfNoEntry: false })?.isFile() === true && readFileSync(mark, 'utf8') === gitignore;
}
