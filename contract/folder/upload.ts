/** The limits on uploading a kata, and the answer to an upload. */
import { kataArchiveLimit } from '../access/body-limits.ts';

export const ownKatasMax = 200;
export const versionsMax = 100;

export const archiveMebibytesMax = kataArchiveLimit.bytes / 2 ** 20;
export const archiveEntriesMax = 20_000;

export const archiveTooLarge = `This file is larger than ${archiveMebibytesMax} MiB. Leave out .git and node_modules, or upload the folder instead.`;

export type Uploaded =
  /** `name` is the slug in its kata.json. `check` is the id of a queued upload's task. */
  | { kind: 'queued' | 'unchanged'; slug: string; name: string; check?: string }
  /** Mistakes in the folder or its archive. */
  | { kind: 'problems'; problems: string[] }
  | { kind: 'refused'; message: string };

/** The page on which a cohort's managers look after one of its own katas. */
export const ownKataAddress = (cohortId: string, slug: string): string => `/cohorts/${cohortId}/katas/${slug}`;
