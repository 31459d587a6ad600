/** Reads the kata.json of an own kata's version. Checks no policy. */
import { parseDescription } from '#content/folder-files/parse-folder.ts';
import { oncePerVersion, parseStored } from './read-version.ts';

/** Null if today's parser refuses it. */
export const readDescription = oncePerVersion((files) => parseStored(parseDescription, files));
