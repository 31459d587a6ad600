/** Reads the pictures that a kata's texts name. One that cannot be shown is left out with a reason, and never refused. */
import { createHash } from 'node:crypto';
import { isKataFile } from '#contract/folder/files.ts';
import { isLitter, shortPath } from '#contract/folder/pick-files.ts';
import {
  inMebibytes,
  kataPictureBytesMax,
  pictureBytesMax,
  type PictureEntry,
  type PictureList,
  picturesMax,
  type TextFile,
} from '#contract/folder/pictures.ts';
import { printableLine } from '#contract/text/sanitise.ts';
import { namedPictures } from '../../kata-text/named-pictures.ts';
import { type FolderEntries, FolderError, type FolderFiles } from '../layout.ts';
import { measurePicture } from './measure-picture.ts';

/** The bytes of the pictures that are shown, by their paths in the `PictureList`. */
export type PictureFiles = ReadonlyMap<string, Buffer>;

export interface ReadPictures {
  pictures: PictureList;
  pictureFiles: PictureFiles;
  /** For each path that a text names and the folder has, the path as the folder spells it. */
  found: ReadonlyMap<string, string>;
}

/** The texts could name thousands. Further ones get no entry, and so are not shown either. */
const entriesMax = 4 * picturesMax;

/** A path becomes a key in the database, and a name in a download, which must be safe to unpack on any system. */
const isStorable = (path: string): boolean => path.length <= 300 && path.isWellFormed() && !/\p{Cc}/u.test(path);
const isUnpackable = (path: string): boolean => !/[\\:*?"<>|]/.test(path);

/** A Mac's disk may store an accent apart from its letter. */
const folded = (path: string): string => path.normalize().toLowerCase();

export function readPictures(entries: FolderEntries, files: FolderFiles): ReadPictures {
  const named = [...namedPictures(files)].filter(([path]) => isStorable(path)).slice(0, entriesMax);
  const paths = named.length > 0 ? [...entries.keys()].sort() : [];
  const byFolded = new Map(paths.map((path) => [folded(path), path]));
  const pictureFiles = new Map<string, Buffer>();
  const found = new Map<string, string>();
  const spent = { files: 0, bytes: 0 };

  /** A string is the reason to leave it out. */
  function read(path: string, namedIn: readonly TextFile[]): PictureEntry | string {
    const written = entries.has(path) ? path : byFolded.get(folded(path));
    if (written === undefined) return whyMissing(path, byFolded);
    found.set(path, written);
    const entry = entries.get(written)!;
    if (!isUnpackable(path)) return 'its name has a character that Windows forbids. Rename it.';
    if (entry.bytes > pictureBytesMax) return `it is larger than ${inMebibytes(pictureBytesMax)}. Shrink it.`;
    if (spent.files >= picturesMax) return `a kata may have at most ${picturesMax} pictures. Remove some.`;
    if (spent.bytes + entry.bytes > kataPictureBytesMax)
      return `a kata’s pictures may have ${inMebibytes(kataPictureBytesMax)} together. Shrink or remove some.`;
    spent.files += 1;
    spent.bytes += entry.bytes;

    let bytes: Buffer;
    try {
      bytes = Buffer.from(entry.read());
    } catch (error) {
      if (error instanceof FolderError) return `it cannot be read. ${error.message}`;
      throw error;
    }
    const measured = measurePicture(bytes);
    if (typeof measured === 'string') return measured;
    pictureFiles.set(path, bytes);
    return { kind: 'picture', hash: createHash('sha256').update(bytes).digest('hex'), ...measured, namedIn };
  }

  const pictures = named.map(([path, namedIn]): [string, PictureEntry] => {
    const entry = read(path, namedIn);
    return [path, typeof entry === 'string' ? { kind: 'left-out', reason: printableLine(entry) } : entry];
  });
  return { pictures: Object.fromEntries(pictures), pictureFiles, found };
}

const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const bareName = (path: string): string => fileName(path).split('.', 1)[0]!;

/** `byFolded` has the folder's paths. */
function whyMissing(path: string, byFolded: ReadonlyMap<string, string>): string {
  const names = path.split('/');
  const litter = names.find(isLitter);
  if (litter !== undefined)
    return `${shortPath(litter)} is hidden or generated, so it is never read. Move the picture.`;
  const parents = names.slice(0, -1).map((_, at) => names.slice(0, at + 1).join('/'));
  const link = parents.find((parent) => byFolded.has(folded(parent)));
  if (link !== undefined) return `${shortPath(link)} is a link, or no folder. Replace it with a copy of the folder.`;

  const wanted = folded(path);
  const known = [...byFolded.keys()];
  const near =
    known.find((other) => fileName(other) === fileName(wanted)) ??
    known.find((other) => bareName(other) === bareName(wanted) && !isKataFile(other));
  return near === undefined
    ? 'the folder has no such file. Add it, or correct the name.'
    : `the folder has no such file. If you mean ${shortPath(byFolded.get(near)!)}, write that.`;
}
