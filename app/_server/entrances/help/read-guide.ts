/** Reads the manual's pages and pictures. A name must never come from a request unchecked. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';

const read = (file: string) => readFile(join(/* turbopackIgnore: true */ process.cwd(), 'docs', file));

/** `name` is a file's name in docs, without its ending. */
export const readGuide = async (name: string): Promise<string> => (await read(`${name}.md`)).toString();

/** The files in docs/pictures that a page shows. */
export const picturesIn = (markdown: string): string[] => markdown.match(/(?<=\]\(pictures\/)[\w-]+\.png(?=\))/g) ?? [];

/** The size is in pixels, from the PNG's header. */
export async function readPicture(file: string) {
  const bytes = await read(`pictures/${file}`);
  return { file, bytes, width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
}
