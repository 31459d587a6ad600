/** Reads the texts of a kata's folder, whether its entries come from a disk, an archive or a request. */
import {
  fileBytesMax,
  oddName,
  optionalFiles,
  starterFiles,
  tooLarge,
  tooManyPrograms,
} from '#contract/folder/files.ts';
import { matchNames, shortPath } from '#contract/folder/pick-files.ts';
import { decodeSource } from './decode-source.ts';
import { type FolderEntries, type FolderEntry, FolderError, type FolderFiles } from './layout.ts';
import { listFolder } from './list-folder.ts';
import { parseFolder } from './parse-folder.ts';

/** Leaves out missing files. Throws a `FolderError` for one that is too large, unreadable or outside the folder. */
export const readFolder = (folder: string): FolderFiles => readTexts(listFolder(folder, 'programs')).files;

export interface ReadTexts {
  files: FolderFiles;
  /** The path that the author wrote for each of `files`. */
  written: ReadonlyMap<string, string>;
  /** The problems of each file that is left out, by its written path. */
  mistaken: ReadonlyMap<string, readonly string[]>;
}

/** A kata can do without these. Released versions ignored them in any other letter case, such as Steps.md. */
const isOptional = (path: string): boolean => optionalFiles.includes(path) || path.startsWith('cheats/');

/**
 * A folder that was fit must stay fit, so this leaves out an optional file that has mistakes and counts only because
 * letter case does not matter. Throws a `FolderError` if another file is too large or unreadable.
 */
export function readTexts(entries: FolderEntries): ReadTexts {
  const written = matchNames([...entries.keys()]);
  const files = new Map<string, string>();
  const mistaken = new Map<string, readonly string[]>();
  const isRespelt = (path: string): boolean => written.get(path) !== path;
  function leaveOut(path: string, problems: readonly string[]): void {
    mistaken.set(written.get(path)!, problems);
    written.delete(path);
    files.delete(path);
  }

  const newCheats = [...written.keys()].filter((path) => path.startsWith('cheats/') && isRespelt(path));
  const tooManyCheats = tooManyPrograms(newCheats);
  for (const path of newCheats) {
    const problem = tooManyCheats ?? oddName(path);
    if (problem) leaveOut(path, [problem]);
  }
  const tooMany = tooManyPrograms([...written.keys()]);
  if (tooMany) throw new FolderError(tooMany);

  for (const [path, name] of written)
    try {
      files.set(path, readText(name, entries.get(name)!));
    } catch (error) {
      // A starter counts only if kata.json asks for one, and parsing then misses it.
      const isSpared = isRespelt(path) && (isOptional(path) || starterFiles.includes(path));
      if (!(error instanceof FolderError && isSpared)) throw error;
      leaveOut(path, error.problems);
    }

  for (;;) {
    const spared = [...files.keys()].filter((path) => isOptional(path) && isRespelt(path));
    const problems = spared.length > 0 ? parsingProblems(files) : [];
    const culprit = spared.find((path) => problems[0]?.startsWith(path));
    if (culprit === undefined) return { files, written, mistaken };
    leaveOut(culprit, problems);
  }
}

function readText(path: string, entry: FolderEntry): string {
  if (entry.bytes > fileBytesMax) throw new FolderError(tooLarge(shortPath(path)));
  const content = entry.read();
  try {
    return typeof content === 'string' ? content : decodeSource(content);
  } catch (error) {
    throw new FolderError(`Cannot read ${shortPath(path)}: ${(error as Error).message}.`);
  }
}

/** All are about one file, and begin with its path. */
function parsingProblems(files: FolderFiles): readonly string[] {
  try {
    parseFolder(files);
    return [];
  } catch (error) {
    if (error instanceof FolderError) return error.problems;
    throw error;
  }
}
