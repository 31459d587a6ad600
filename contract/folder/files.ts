/** Which files of a kata's folder count, and their limits. docs/reference/kata-folders.md states them. */
import { fileNameIn, findLanguageOfFile, languages } from '../language/languages.ts';

export const requiredFiles = ['kata.json', 'prompt.md', 'suite.ts'];
export const optionalFiles = ['mutants.json', 'hints.md', 'opening.md', 'steps.md'];
/** These count only if kata.json has `ownStarter`, because released versions ignored them. */
export const starterFiles = languages.map((language) => fileNameIn(language, 'starter'));
export const namedFiles = [...requiredFiles, ...optionalFiles, ...starterFiles];

/** Solutions must pass, and cheats must fail. */
export const programFolders = ['solutions', 'cheats'] as const;
export type ProgramFolder = (typeof programFolders)[number];

/** As much as a submission, because a solution is judged like one. */
export const fileBytesMax = 65_536;
/** In each of the `programFolders`. */
export const programsMax = 12;

/** Editors and operating systems leave hidden files behind, such as `._gossip.ts`. */
export const isProgramIn = (folder: ProgramFolder, path: string): boolean =>
  /^(\w+)\/[^./][^/]*$/.exec(path)?.[1] === folder && !path.endsWith('.d.ts') && findLanguageOfFile(path) !== undefined;

export const isKataFile = (path: string): boolean =>
  namedFiles.includes(path) || programFolders.some((folder) => isProgramIn(folder, path));

export const tooLarge = (path: string): string => `${path} is larger than ${fileBytesMax / 1024} KiB. Shorten it.`;

/** Undefined unless one of the folders has too many. */
export function tooManyPrograms(paths: readonly string[]): string | undefined {
  for (const folder of programFolders) {
    const count = paths.filter((path) => isProgramIn(folder, path)).length;
    if (count > programsMax) return `${folder} has ${count} programs. Keep at most ${programsMax}.`;
  }
  return undefined;
}

/** Names go into reports and downloads, so each must be safe to unpack on any system. */
const plainProgram = /^\w+\/[\p{L}\p{M}\p{N} _.,+()-]{1,100}$/u;

/** Undefined unless a site would refuse this program's name. */
export const oddName = (path: string): string | undefined =>
  plainProgram.test(path)
    ? undefined
    : `Rename ${JSON.stringify(path.slice(0, 120))}. Use at most 100 letters, digits, spaces, dots and hyphens.`;
