/** The folders from which a new kata may start: the counter, and each kata that we ship as a folder. */
import { join } from 'node:path';
import { applyEdits, modify } from 'jsonc-parser';
import { folderKatas } from '../catalogue.ts';
import { goPackageOf } from '../families/folder/contracts/names.ts';
import { pythonModuleOf } from '../kata-definition/kata.ts';
import { openingParts } from '../kata-text/opening-parts.ts';
import { parsedText } from '../kata-text/parsed-text.ts';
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

/** Stands in for a slug of ours, which an upload may be unable to take. */
export const ourSlug = (taken: string): string => `our-${taken}`;

/**
 * The same kata under another slug, by which programs import their contract. Every text is searched, because a mutant's
 * edit or a hint may quote a program.
 */
export function withSlug(files: FolderFiles, slug: string): FolderFiles {
  const old = parseDescription(files).slug;
  const renamedIn = (text: string): string =>
    text
      .replace(new RegExp(String.raw`(?<=['"]\./)${old}(?=(\.js)?\\?['"])`, 'g'), slug)
      .replace(namePattern('from |import ', pythonModuleOf(old)), pythonModuleOf(slug))
      .replace(namePattern('"dojo/', goPackageOf(old)), goPackageOf(slug));
  const renamed = new Map([...files].map(([path, text]) => [path, renamedIn(text)]));
  // An execution shows the protocol, so the copy's author must ask for one.
  const { text, execution } = openingParts(parsedText(renamed, 'opening.md'));
  if (execution[0])
    renamed.set('opening.md', `${text.source.slice(0, execution[0].position!.start.offset).trimEnd()}\n`);
  // Only our katas have a place on the map.
  const unplaced = { sequelOf: undefined, track: undefined, buildsOn: undefined };
  const fields = { $schema: './generated/kata.schema.json', slug, ...unplaced };
  return renamed.set('kata.json', Object.entries(fields).reduce(withField, renamed.get('kata.json')!));
}

/** Finds a module's name after `importing`, and before a member. In JSON, an escape such as \t may precede it. */
const namePattern = (importing: string, name: string): RegExp =>
  new RegExp(String.raw`(?<=${importing})${name}\b|(?<=^|[^\w.]|\\[nt])${name}(?=\.\w)`, 'g');

/** It keeps the layout of the other fields. A new one comes first, and an undefined one goes. */
function withField(json: string, [name, value]: [string, string | undefined]): string {
  const formattingOptions = { insertSpaces: true, tabSize: 2 };
  return applyEdits(json, modify(json, [name], value, { formattingOptions, getInsertionIndex: () => 0 }));
}
