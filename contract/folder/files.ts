/** Which files of a kata's folder count, and their limits. docs/reference/kata-folders.md states them. */
import { findLanguageOfFile } from '../language/languages.ts';

export const requiredFiles = ['kata.json', 'prompt.md', 'suite.ts'];
export const optionalFiles = ['mutants.json', 'hints.md', 'opening.md', 'steps.md'];

/** As much as a submission, because a solution is judged like one. */
export const fileBytesMax = 65_536;
export const solutionsMax = 12;

/** Editors and operating systems leave hidden files behind, such as `._gossip.ts`. */
export const isSolution = (path: string): boolean =>
  /^solutions\/[^./][^/]*$/.test(path) && !path.endsWith('.d.ts') && findLanguageOfFile(path) !== undefined;

export const isKataFile = (path: string): boolean =>
  requiredFiles.includes(path) || optionalFiles.includes(path) || isSolution(path);

export const tooLarge = (path: string): string => `${path} is larger than ${fileBytesMax / 1024} KiB. Shorten it.`;

export const tooManySolutions = (count: number): string =>
  `solutions has ${count} programs. Keep at most ${solutionsMax}.`;
