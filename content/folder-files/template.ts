/** The folders from which a new kata may start: the counter, and each kata that we ship as a folder. */
import { join } from 'node:path';
import { applyEdits, modify } from 'jsonc-parser';
import { folderKatas } from '../catalogue.ts';
import { pythonModuleOf } from '../kata-definition/kata.ts';
import type { FolderFiles } from './layout.ts';
import { parseDescription } from './parse-folder.ts';

export const counterSlug = 'counter';

export const templateSlugs: readonly string[] = [counterSlug, ...folderKatas.map(({ slug }) => slug)];

/**
 * `root` is the repository's or the package's. The site's bundles cannot tell it from their own place. `slug` must be
 * one of `templateSlugs`.
 */
export const templateIn = (root: string, slug = counterSlug): string =>
  join(/* turbopackIgnore: true */ root, slug === counterSlug ? 'content/folder-files' : 'content/katas', slug);

/** An upload cannot take a slug of ours, so this one stands in for it. */
export const ourSlug = (taken: string): string => `our-${taken}`;

/**
 * The same kata under another slug, by which TypeScript, JavaScript and Python import their contract. Go's package is
 * always `solution`. Every text is searched, because a mutant's edit or a hint may quote an import.
 */
export function withSlug(files: FolderFiles, slug: string): FolderFiles {
  const old = parseDescription(files).slug;
  const oldModule = pythonModuleOf(old);
  const specifier = new RegExp(String.raw`(?<=['"]\./)${old}(?=(\.js)?\\?['"])`, 'g');
  const module = new RegExp(String.raw`(?<=(from|import) )${oldModule}\b|(?<![\w.])${oldModule}(?=\.\w)`, 'g');
  const renamed = new Map(
    [...files].map(([path, text]) => [path, text.replace(specifier, slug).replace(module, pythonModuleOf(slug))]),
  );
  // Only our katas have a place in the learning order, so the copy continues none.
  const fields = { $schema: './generated/kata.schema.json', slug, sequelOf: undefined };
  return renamed.set('kata.json', Object.entries(fields).reduce(withField, renamed.get('kata.json')!));
}

/** It keeps the layout of the other fields. A new one comes first, and an undefined one goes. */
function withField(json: string, [name, value]: [string, string | undefined]): string {
  const formattingOptions = { insertSpaces: true, tabSize: 2 };
  return applyEdits(json, modify(json, [name], value, { formattingOptions, getInsertionIndex: () => 0 }));
}
