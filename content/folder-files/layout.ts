/** A kata's folder as texts, and the limits on what is in them. contract/folder/files.ts says which files count. */

/** Texts by their paths within the folder, such as `solutions/gossip.ts`. */
export type FolderFiles = ReadonlyMap<string, string>;

/** A file that has not been read yet. */
export interface FolderEntry {
  /** Check it first. `read` returns no more. */
  bytes: number;
  /** A string is a text that is already decoded. Throws a `FolderError`. */
  read: () => Buffer | string;
}

/** A folder's files on a disk, in an archive or in a request, by their paths as the author spelt them. */
export type FolderEntries = ReadonlyMap<string, FolderEntry>;

export const mutantsMax = 50;
export const editsMax = 20;
export const hintsMax = 7;

/** Mistakes that a folder's author can put right. Each problem names its file, and may quote the author's text. */
export class FolderError extends Error {
  override name = 'FolderError';
  readonly problems: readonly string[];

  constructor(...problems: string[]) {
    super(problems.join('\n'));
    this.problems = problems;
  }
}
