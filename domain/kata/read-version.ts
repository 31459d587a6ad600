/** Reads the files of an own kata's version, with its suite and solutions. Checks no policy. */
import { FolderError, type FolderFiles } from '#content/folder-files/layout.ts';
import type { PictureList } from '#contract/folder/pictures.ts';
import type { Reading } from '../bulk-sql.ts';
import { decodeFiles } from './stored-files.ts';

export interface Version {
  kata: string;
  number: number;
  files: FolderFiles;
  pictures: PictureList;
  /** JSON of the execution that its opening shows. Null unless its author asked for one. */
  opening: string | null;
}

/** Throws if there is no such version. */
export async function readVersion(reading: Reading, kata: string, number: number): Promise<Version> {
  const [row] = await reading.$queryRaw<({ files: Uint8Array } & Pick<Version, 'pictures' | 'opening'>)[]>`
    select files, pictures, opening from "KataVersion" where kata = ${kata} and number = ${number}::int`;
  if (row === undefined) throw new Error(`The kata ${kata} has no version ${number}.`);
  return { ...row, kata, number, files: decodeFiles(row.files) };
}

/** Null if today's parser refuses a stored version, which an earlier release may have accepted. */
export function parseStored<Parsed>(parse: (files: FolderFiles) => Parsed, files: FolderFiles): Parsed | null {
  try {
    return parse(files);
  } catch (error) {
    if (error instanceof FolderError) return null;
    throw error;
  }
}

/** Per process and reader. A version with its parsed texts usually takes a few hundred kB. */
const versionsMax = 100;

/** Reads a version's files once, and keeps what `make` returns. Versions never change, so that cannot go stale. */
export function oncePerVersion<Made>(make: (files: FolderFiles, version: Version) => Made) {
  const known = new Map<string, Made>();
  const makeFrom = (version: Version): Made => make(version.files, version);
  return async (reading: Reading, kata: string, number: number): Promise<Made> => {
    const key = `${kata} ${number}`;
    const made = known.get(key) ?? makeFrom(await readVersion(reading, kata, number));
    // A map keeps its order, so the first key is the one that was used longest ago.
    known.delete(key);
    known.set(key, made);
    if (known.size > versionsMax) known.delete(known.keys().next().value!);
    return made;
  };
}
