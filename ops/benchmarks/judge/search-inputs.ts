/** The katas in folders on which the benchmark measures the judge's search, with their right and wrong programs. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import type { Program } from '#content/folder-files/parse-mutants.ts';
import { readFolder } from '#content/folder-files/read-folder.ts';
import { isFurtherLanguage } from '#content/testing/solutions.ts';
import { root } from '#ops/build/root.ts';

const deep = join(import.meta.dirname, 'deep');

export const searchFolders: Record<string, string> = {
  'quorum-register': join(root, 'content/katas/quorum-register'),
  'causal-broadcast': join(root, 'content/katas/causal-broadcast'),
  consensus: join(deep, 'consensus'),
  'cas-store': join(deep, 'cas-store'),
};

/** Each group gets its own totals. */
export type Group = 'solutions' | 'mutants' | 'deep bugs' | 'more deep bugs' | 'wrong registers';

export interface SearchInput extends Program {
  folder: string;
  kata: string;
  group: Group;
}

/** Leaves out Python and Go, which run only in the sandbox. */
export function searchInputs(folder: string): SearchInput[] {
  const { description, solutions, mutants } = parseFolder(readFolder(folder));
  const input = (group: Group, { file, language, source }: Program): SearchInput => ({
    folder,
    kata: description.slug,
    group,
    file,
    language,
    source,
  });
  const mutantGroup = (name: string): Group => {
    if (!folder.startsWith(deep)) return 'mutants';
    return name.startsWith('more-') ? 'more deep bugs' : 'deep bugs';
  };
  const registers = folder === searchFolders['quorum-register'] ? wrongRegisters() : [];
  return [
    ...solutions.map((solution) => input('solutions', solution)),
    ...mutants.map((mutant) => input(mutantGroup(mutant.name), mutant)),
    ...registers.map((register) => input('wrong registers', register)),
  ].filter(({ language }) => !isFurtherLanguage(language));
}

function wrongRegisters(): Program[] {
  const folder = join(deep, 'wrong-registers');
  return readdirSync(folder).map((file) => ({
    file,
    language: 'javascript',
    source: readFileSync(join(folder, file), 'utf8'),
  }));
}
