/** Reads the folders of the manual that Help shows. No name from a request ever becomes a path. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { cache } from 'react';

export interface Guide {
  /** Its file's name without the ending, which no other folder may repeat. */
  name: string;
  title: string;
  markdown: string;
  /** An attempt from memory hides such a page. */
  quotesRules: boolean;
}

export interface Part {
  title: string;
  guides: Guide[];
}

export interface Picture {
  file: string;
  bytes: Buffer<ArrayBuffer>;
  width: number;
  height: number;
}

/** docs/develop stays out, because it quotes suites and solutions. */
const folders = [
  { folder: 'learn', title: 'Learn', entrance: 'learning' },
  { folder: 'teach', title: 'Teach', entrance: 'teaching' },
  { folder: 'operate', title: 'Operate', entrance: 'operating' },
  { folder: 'reference', title: 'Reference', entrance: 'settings' },
];

const rulesMark = '<!-- quotes rules -->';

const pathOf = (...names: string[]): string => join(/* turbopackIgnore: true */ process.cwd(), 'docs', ...names);

async function readGuide(folder: string, file: string): Promise<Guide> {
  const text = await readFile(pathOf(folder, file), 'utf8');
  const name = basename(file, '.md');
  const title = /^# (.+)/m.exec(text)?.[1] ?? name;
  return { name, title, markdown: text.replace(rulesMark, ''), quotesRules: text.includes(rulesMark) };
}

/** The entrance comes first, and the other pages follow in the order in which it links to them. */
async function readPart({ folder, title, entrance }: (typeof folders)[number]): Promise<Part> {
  const files = (await readdir(pathOf(folder))).filter((file) => /^[\w-]+\.md$/.test(file));
  const guides = await Promise.all(files.map((file) => readGuide(folder, file)));
  const { markdown } = guides.find(({ name }) => name === entrance)!;
  const placeOf = ({ name }: Guide): number => (name === entrance ? 0 : markdown.split(`](${name}.md`)[0]!.length);
  return { title, guides: guides.toSorted((one, other) => placeOf(one) - placeOf(other)) };
}

export const readManual = cache((): Promise<Part[]> => Promise.all(folders.map(readPart)));

export const listGuides = async (): Promise<Guide[]> => (await readManual()).flatMap(({ guides }) => guides);

export const findGuide = async (name: string): Promise<Guide | undefined> =>
  (await listGuides()).find((guide) => guide.name === name);

/** The files in docs/pictures that a page shows. */
export const picturesIn = ({ markdown }: Guide): string[] =>
  markdown.match(/(?<=\]\(\.\.\/pictures\/)[\w-]+\.png(?=\))/g) ?? [];

/** `file` must come from `picturesIn`. The size is in pixels, from the PNG's header. */
export async function readPicture(file: string): Promise<Picture> {
  const bytes = await readFile(pathOf('pictures', file));
  return { file, bytes, width: bytes.readUInt32BE(16), height: bytes.readUInt32BE(20) };
}
