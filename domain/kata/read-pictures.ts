/** Reads a kata's pictures: ours from disk, and a cohort's own from the database. Checks no policy. */
import { readShippedPictures } from '#content/folder-files/whole/shipped-pictures.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { type PictureList, shownPictures } from '#contract/folder/pictures.ts';
import type { Reading } from '../bulk-sql.ts';
import { oncePerVersion } from './read-version.ts';
import { readPicture, type StoredPicture } from './stored-pictures.ts';

const readOwnList = oncePerVersion((_files, { pictures }) => pictures);

/** After the first time, this costs no statement. */
export const readPictureList = async (reading: Reading, { slug, own }: Kata): Promise<PictureList> =>
  own ? readOwnList(reading, slug, own.version) : (await readShippedPictures(slug)).pictures;

/** Undefined if there is none with this hash. */
export async function readKataPicture(reading: Reading, kata: Kata, hash: string): Promise<StoredPicture | undefined> {
  if (kata.own) return readPicture(reading, kata.own.cohort, hash);
  const { pictures, pictureFiles } = await readShippedPictures(kata.slug);
  const found = shownPictures(pictures).find(([, picture]) => picture.hash === hash);
  return found && { type: found[1].type, bytes: new Uint8Array(pictureFiles.get(found[0])!) };
}
