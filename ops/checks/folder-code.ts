/** The code that is generated for the katas in folders that we ship, so that the checks can treat it like our own. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { folderKatas } from '#content/catalogue.ts';
import { contractOf, signaturesOf, starterOf } from '#content/families/folder/contracts/index.ts';
import { parseDescription } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { findDescription } from '#content/kata-files/find-description.ts';
import type { Description } from '#contract/folder/description.ts';
import { fileNameIn, languageTraits } from '#contract/language/languages.ts';
import { storeFolder } from '../benchmarks/judge/store-folder.ts';
import { root } from '../build/root.ts';

/** The catalogue's katas in folders, the benchmark's, and one with groups and no operation, as none of those is. */
export function folderDescriptions(): Description[] {
  const store = parseDescription(readFolder(storeFolder));
  const groups = { servers: { size: 3, requests: false } };
  const outputs = { lead: { arguments: {} } };
  return [
    ...folderKatas.map(({ slug }) => findDescription(slug)!),
    store,
    { ...store, slug: 'with-groups', groups, operations: {}, outputs },
  ];
}

/** Returns the files' paths, relative to `root`. They are laid out like an older kata's, so the same settings apply. */
export function writeFolderCode(language: 'python' | 'go'): string[] {
  return folderDescriptions().flatMap((description) => {
    const texts = {
      [languageTraits[language].contract]: contractOf(description, language),
      [fileNameIn(language, 'starter')]: starterOf(description, language),
      [fileNameIn(language, 'memory')]: signaturesOf(description, language),
    };
    return Object.entries(texts).map(([name, text]) => {
      const file = `content/generated/${description.slug}/${name}`;
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), text);
      return file;
    });
  });
}
