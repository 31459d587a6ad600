/** Reads a page of the manual. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** `name` is a file's name in docs, without its ending. It must never come from a request unchecked. */
export const readGuide = (name: string): Promise<string> =>
  readFile(join(/* turbopackIgnore: true */ process.cwd(), 'docs', `${name}.md`), 'utf8');
