/** The pictures of the katas that we ship as folders. */
import { findDescription } from '../../kata-files/find-description.ts';
import { folderOf, oncePerKata } from '../../kata-files/read-kata.ts';
import { listFolder } from '../list-folder.ts';
import { readTexts } from '../read-folder.ts';
import { type ReadPictures, readPictures } from './read-pictures.ts';

/** `slug` may be any string. Any other kata has none. */
export const readShippedPictures = oncePerKata(async (slug): Promise<Omit<ReadPictures, 'found'>> => {
  if (!findDescription(slug)) return { pictures: {}, pictureFiles: new Map() };
  const entries = listFolder(folderOf(slug));
  return readPictures(entries, readTexts(entries).files);
});
