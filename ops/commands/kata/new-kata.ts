/** `kata new FOLDER`: copies the counter. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { templateIn } from '#content/folder-files/template.ts';
import { fieldsSchema } from '#contract/folder/description.ts';
import { root } from '#ops/build/root.ts';
import { UsageError } from '../grade/exit-code.ts';
import { whyUnreadable } from '../grade/read-source.ts';
import { writeGenerated } from './write-generated.ts';

export const template = templateIn(root);

/** Returns the slug. The folder may exist, if it holds only hidden files such as .git. Throws a `UsageError`. */
export function newKata(folder: string): string {
  const slug = slugOf(basename(resolve(folder)));
  const renamed = (text: string) =>
    text.replace('"slug": "counter"', `"slug": "${slug}"`).replace("'./counter'", `'./${slug}'`);
  const files = new Map([...readFolder(template)].map(([path, text]) => [path, renamed(text)]));
  const kata = parseFolder(files);
  try {
    if (existsSync(folder) && readdirSync(folder).some((name) => !name.startsWith('.')))
      throw new Error('it is not empty. Name a new folder');
    mkdirSync(join(folder, 'solutions'), { recursive: true });
    for (const [path, text] of files) writeFileSync(join(folder, path), text, { flag: 'wx' });
    writeGenerated(folder, kata.description, kata.mutants);
  } catch (error) {
    const failure = error as NodeJS.ErrnoException;
    const reason = failure.code === 'ENOTDIR' ? 'a file is in the way. Name a new folder' : whyUnreadable(failure);
    throw new UsageError(`Cannot write a kata in ${folder}: ${reason}.`);
  }
  return slug;
}

/** `Week 3_Zähler` is `week-3-zahler`. */
function slugOf(name: string): string {
  const words = name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  const slug =
    words
      .replace(/^[^a-z]+/, '')
      .match(/[a-z\d]+/g)
      ?.join('-') ?? '';
  if (fieldsSchema.shape.slug.safeParse(slug).success) return slug;
  throw new UsageError(
    `Cannot make a slug of ${JSON.stringify(name)}. Name the folder like unique-ids, in at most 40 characters.`,
  );
}
