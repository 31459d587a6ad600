/** Reads a kata's files from a list of entries, as `readFolder` does from a disk. */
import { decodeSource } from '#content/folder-files/decode-source.ts';
import { FolderError, type FolderFiles } from '#content/folder-files/layout.ts';
import { pickFiles, type Listed } from '#contract/folder/pick-files.ts';

/** `read` gets only the format's files, with their paths within the folder. Throws a `FolderError`. */
export async function readPicked<Entry extends Listed>(
  entries: readonly Entry[],
  read: (entry: Entry, path: string) => Promise<Buffer>,
): Promise<FolderFiles> {
  const picked = pickFiles(entries);
  if (picked.kind === 'problems') throw new FolderError(...picked.problems);
  const files = new Map<string, string>();
  for (const [path, entry] of picked.files) files.set(path, decoded(path, await read(entry, path)));
  return files;
}

function decoded(path: string, bytes: Buffer): string {
  try {
    return decodeSource(bytes);
  } catch (error) {
    throw new FolderError(`Cannot read ${path}: ${(error as Error).message}.`);
  }
}
