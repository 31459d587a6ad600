/** The code that we derive for learners, written out so that the checks can treat it like our own. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { bespokeKatas, folderKatas } from '#content/catalogue.ts';
import { contractOf, signaturesOf, starterOf } from '#content/families/folder/contracts/index.ts';
import { parseDescription } from '#content/folder-files/parse-folder.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { findDescription } from '#content/kata-files/find-description.ts';
import { readContract, readSignatures } from '#content/kata-files/read-code.ts';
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

/** A variant's own file is only part of its contract, so the checks read every older kata's as learners get it. */
export const isContractSource = (file: string): boolean => /^content\/katas\/[^/]+\/api\./.test(file);

/** Returns the files' paths, relative to `root`. They are laid out like an older kata's, so the same settings apply. */
export function writeDerivedCode(language: 'python' | 'go'): string[] {
  const write = (slug: string, name: string, text: string): string => {
    const file = `content/generated/${slug}/${name}`;
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
    return file;
  };
  const { contract } = languageTraits[language];
  const signatures = fileNameIn(language, 'memory');
  return [
    ...folderDescriptions().flatMap((description) => [
      write(description.slug, contract, contractOf(description, language)),
      write(description.slug, fileNameIn(language, 'starter'), starterOf(description, language)),
      write(description.slug, signatures, signaturesOf(description, language)),
    ]),
    ...bespokeKatas.flatMap((kata) => {
      const directory = join(root, 'content/katas', kata.slug);
      return [
        write(kata.slug, contract, readContract(directory, language)),
        write(kata.slug, signatures, readSignatures(directory, language, kata)),
      ];
    }),
  ];
}
