/** The counter, from which every new kata starts. */
import { join } from 'node:path';

/** `root` is the repository's or the package's. The site's bundles cannot tell it from their own place. */
export const templateIn = (root: string): string =>
  join(/* turbopackIgnore: true */ root, 'content/folder-files/counter');
