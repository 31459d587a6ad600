/** Reads the solutions in an own kata's version. Checks no policy, so pages must go through app/_server/work/solution. */
import { parseWithoutMutants } from '#content/folder-files/parse-folder.ts';
import { oncePerVersion } from './read-version.ts';

/** Sorted by file. */
export const readOwnSolutions = oncePerVersion((files) =>
  parseWithoutMutants(files).solutions.map(({ file, source }) => ({ file, source })),
);
