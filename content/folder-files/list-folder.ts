/** Lists a kata's folder on disk. It opens no file, and enters neither .git nor node_modules. */
import { type Dirent, opendirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { programFolders } from '#contract/folder/files.ts';
import { isLitter } from '#contract/folder/pick-files.ts';
import { archiveEntriesMax } from '#contract/folder/upload.ts';
import { type FolderEntries, type FolderEntry, FolderError } from './layout.ts';

const holdsPrograms = (path: string): boolean => programFolders.some((name) => name === path.toLowerCase());

/**
 * The folders of programs come first, and then the others by depth, until it has seen as many names as an archive may
 * have. Throws a `FolderError` if `solutions` or `cheats` is unreadable, or leads out of the folder.
 */
export function listFolder(folder: string, depth: 'programs' | 'all' = 'all'): FolderEntries {
  const home = realpathSync(folder);
  const entries = new Map<string, FolderEntry>();
  const waiting = [''];
  let seen = 0;
  while (waiting.length > 0) {
    const within = waiting.shift()!;
    if (seen > archiveEntriesMax && !holdsPrograms(within)) break;
    const children = childrenIn(home, within);
    seen += children.length;
    for (const child of children.filter(({ name }) => !isLitter(name))) {
      const path = within === '' ? child.name : `${within}/${child.name}`;
      // We follow no other link to a folder, because links can form a circle.
      if (holdsPrograms(path) && !child.isFile()) waiting.unshift(path);
      else if (child.isDirectory()) waiting.push(...(depth === 'all' ? [path] : []));
      else if (!isDangling(home, path)) entries.set(path, entryAt(home, path));
    }
  }
  return entries;
}

function childrenIn(home: string, within: string): Dirent[] {
  try {
    return reading(home, within, (real) => {
      if (!statSync(real).isDirectory()) return [];
      using directory = opendirSync(real);
      const children: Dirent[] = [];
      for (let child; children.length < archiveEntriesMax && (child = directory.readSync());) children.push(child);
      return children.sort((one, other) => (one.name < other.name ? -1 : 1));
    });
  } catch (error) {
    const isNeeded = ['', ...programFolders].includes(within) && !isDangling(home, within);
    if (isNeeded) throw error;
    return [];
  }
}

function isDangling(home: string, path: string): boolean {
  try {
    return statSync(join(home, path), { throwIfNoEntry: false }) === undefined;
  } catch {
    // Reading it will say what is wrong.
    return false;
  }
}

const entryAt = (home: string, path: string): FolderEntry => ({
  bytes: bytesAt(home, path),
  read: () =>
    reading(home, path, (real) => {
      // A pipe or a device may never end.
      if (!statSync(real).isFile()) throw new FolderError(`${path} is not a regular file. Replace it with one.`);
      return readFileSync(real);
    }),
});

/** Zero if it cannot be read, so that reading it says why. */
function bytesAt(home: string, path: string): number {
  try {
    return reading(home, path, (real) => statSync(real).size);
  } catch {
    return 0;
  }
}

/** Gives `read` the path without its links. Throws a `FolderError`. */
function reading<Result>(home: string, path: string, read: (real: string) => Result): Result {
  try {
    const real = realpathSync(join(home, path));
    if (real !== home && !real.startsWith(join(home, sep)))
      throw new FolderError(`${path} is a link that leads out of the folder. Replace it with a copy.`);
    return read(real);
  } catch (error) {
    if (error instanceof FolderError) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === 'EACCES' ? 'permission denied' : (code ?? message);
    throw new FolderError(`Cannot read ${path || 'the folder'}: ${why}.`);
  }
}
