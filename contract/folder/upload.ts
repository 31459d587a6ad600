/** The limits on uploading a kata, and the answer to an upload. */
import { kataArchiveLimit } from '../access/body-limits.ts';

export const ownKatasMax = 200;
export const versionsMax = 100;

export const archiveMebibytesMax = kataArchiveLimit.bytes / 2 ** 20;
export const archiveEntriesMax = 20_000;

/** A request may have 1,000 values. */
const otherFilesMax = 500;
export const pathUnitsMax = 300;

/**
 * The sizes of the files that a page or a push does not send, by their paths, so that the report can name them. If they
 * are too many, it keeps those that `matters` picks, and then those nearest to kata.json.
 */
export function listOtherFiles<File extends { path: string; bytes: number }>(
  files: readonly File[],
  matters: (file: File) => boolean,
): Record<string, number> {
  const listed = files
    .filter(({ path }) => path.length <= pathUnitsMax)
    .map((file) => ({ ...file, rank: matters(file) ? 0 : file.path.split('/').length }))
    .sort((one, other) => one.rank - other.rank)
    .slice(0, otherFilesMax);
  return Object.fromEntries(listed.map(({ path, bytes }) => [path, bytes]));
}

/** The form field in which a page sends that list, as JSON. No file has such a path. */
export const otherFilesField = '/other-files';

export const archiveTooLarge = `This file is larger than ${archiveMebibytesMax} MiB. Leave out .git and node_modules, or upload the folder instead.`;

/** `notes` say which files were ignored, if no check will. */
export type Uploaded =
  /** `name` is the slug in its kata.json. `check` is the id of a queued upload's task. */
  | { kind: 'queued' | 'unchanged'; slug: string; name: string; check?: string; notes?: string[] }
  /** Mistakes in the folder or its archive. */
  | { kind: 'problems'; problems: string[]; notes?: string[] }
  | { kind: 'refused'; message: string };

/** The page on which a cohort's managers look after one of its own katas. */
export const ownKataAddress = (cohortId: string, slug: string): string => `/cohorts/${cohortId}/katas/${slug}`;
