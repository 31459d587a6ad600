/** Reads a kata's files from disk. It opens no other file, so .git and node_modules may lie beside them. */
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { decodeSource } from './decode-source.ts';
import {
  fileBytesMax,
  isKataFile,
  namedFiles,
  programFolders,
  tooLarge,
  tooManyPrograms,
} from '#contract/folder/files.ts';
import { FolderError, type FolderFiles } from './layout.ts';

/** Leaves out missing files. Throws a `FolderError` for one that is too large, unreadable or outside the folder. */
export function readFolder(folder: string): FolderFiles {
  const home = realpathSync(folder);
  const programs = programFolders
    .flatMap((within) => reading(home, within, (real) => readdirSync(real).map((name) => `${within}/${name}`)) ?? [])
    .filter(isKataFile);
  const tooMany = tooManyPrograms(programs);
  if (tooMany) throw new FolderError(tooMany);

  const files = new Map<string, string>();
  for (const path of [...namedFiles, ...programs]) {
    const text = reading(home, path, (real) => {
      const stats = statSync(real);
      // A pipe or a device may never end.
      if (!stats.isFile()) throw new FolderError(`${path} is not a regular file. Replace it with one.`);
      if (stats.size > fileBytesMax) throw new FolderError(tooLarge(path));
      return decodeSource(readFileSync(real));
    });
    if (text !== undefined) files.set(path, text);
  }
  return files;
}

/** Gives `read` the path without its links. Undefined if nothing is there. */
function reading<Result>(home: string, path: string, read: (real: string) => Result): Result | undefined {
  try {
    const real = realpathSync(join(home, path));
    if (!real.startsWith(join(home, sep)))
      throw new FolderError(`${path} is a link that leads out of the folder. Replace it with a copy.`);
    return read(real);
  } catch (error) {
    if (error instanceof FolderError) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return undefined;
    throw new FolderError(`Cannot read ${path}: ${code === 'EACCES' ? 'permission denied' : (code ?? message)}.`);
  }
}
