/** Turns the files of an upload into a folder's entries, as `listFolder` does for a disk. */
import { type FolderEntries, type FolderEntry, FolderError } from '#content/folder-files/layout.ts';
import type { KataFolder } from '#contract/api/own-katas.ts';
import { isLitter, type Listed, pickFiles, shortPath } from '#contract/folder/pick-files.ts';
import { tidyText } from './tidy-files.ts';

/** `read` gets a path within the kata's folder. Throws a `FolderError` unless there is exactly one kata. */
export function pickedEntries<Entry extends Listed & { bytes: number }>(
  listed: readonly Entry[],
  read: (entry: Entry, path: string) => Buffer,
): FolderEntries {
  const picked = pickFiles(listed);
  if (picked.kind === 'problems') throw new FolderError(...picked.problems);
  return new Map(
    [...picked.files].map(([path, entry]) => [path, { bytes: entry.bytes, read: () => read(entry, path) }]),
  );
}

/** For a file whose sender gave only its name and size. */
export function neverSent(path: string): never {
  throw new FolderError(`${shortPath(path)} was not sent. If it is a link, replace it with a copy.`);
}

/** The body of a push. */
export function pushedEntries({ files, pictures = {}, otherFiles = {} }: KataFolder): FolderEntries {
  const holding = (content: Buffer | string): FolderEntry => ({
    bytes: Buffer.byteLength(content),
    read: () => content,
  });
  const all = [
    ...Object.entries(otherFiles).map(([path, bytes]) => [path, { bytes, read: () => neverSent(path) }] as const),
    ...Object.entries(pictures).map(([path, base64]) => [path, holding(Buffer.from(base64, 'base64'))] as const),
    ...Object.entries(files).map(([path, text]) => [path, holding(tidyText(text))] as const),
  ];
  return new Map(all.filter(([path]) => !path.split('/').some(isLitter)));
}
