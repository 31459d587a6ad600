/** Finds a kata's files by name, in a folder or an archive. It reads none of them, and browsers load it too. Pure. */
import { isKataFile, starterFiles } from './files.ts';

export interface Listed {
  /** As its packer wrote it, perhaps with backslashes and with folders around the kata. */
  path: string;
}

export type Picked<Entry> =
  /** All but litter, by their paths within the kata's folder. */
  { kind: 'picked'; files: Map<string, Entry> } | { kind: 'problems'; problems: string[] };

const foreignFolders = new Set(['__MACOSX', '.git', 'node_modules', 'generated']);

/** Programs fill such a folder, so a kata.json there is not the author's. */
export const isForeignFolder = (name: string): boolean => foreignFolders.has(name);

const leftovers = new Set(['__pycache__', 'Thumbs.db', 'desktop.ini', 'tsconfig.json']);

/** Whether a file or folder of this name is hidden, or comes from a program. Nothing reads it, or reports it. */
export const isLitter = (name: string): boolean => name.startsWith('.') || isForeignFolder(name) || leftovers.has(name);

const problem = (sentence: string): Picked<never> => ({ kind: 'problems', problems: [sentence] });

/** A path may be of any length. */
export const shortPath = (path: string): string => (path.length > 100 ? `…${path.slice(-100)}` : path);

/** The kata's folder is the one with kata.json. */
export function pickFiles<Entry extends Listed>(entries: readonly Entry[]): Picked<Entry> {
  const own = entries.flatMap((entry) => {
    const names = entry.path.split(/[/\\]/).filter((name) => name !== '' && name !== '.');
    return /[/\\]$/.test(entry.path) || names.some(isForeignFolder) ? [] : { entry, path: names.join('/') };
  });
  const descriptions = own.map(({ path }) => path).filter((path) => /(^|\/)kata\.json$/i.test(path));
  const exact = descriptions.filter((path) => path.endsWith('kata.json'));
  const [first, second] = new Set(exact.length > 0 ? exact : descriptions);
  if (first === undefined) return problem(`There is no kata.json in this upload. ${remedyWithoutKata(own)}`);
  if (second !== undefined)
    return problem(
      `This upload has more than one kata: ${shortPath(first)} and ${shortPath(second)}. Upload one at a time.`,
    );

  const home = first.slice(0, -'kata.json'.length);
  const files = new Map<string, Entry>();
  for (const { entry, path } of own) {
    const within = path.slice(home.length);
    if (!path.startsWith(home) || within.split('/').some(isLitter)) continue;
    if (files.has(within) && isKataFile(within))
      return problem(`${shortPath(within)} is in this upload twice. Pack the folder again.`);
    files.set(within, entry);
  }
  return { kind: 'picked', files };
}

function remedyWithoutKata(files: readonly Listed[]): string {
  const near = files.find(({ path }) => resemblesDescription(path));
  return near ? `Rename ${shortPath(near.path)}, if that describes the kata.` : 'Choose the folder that has it.';
}

/** Such as kata.json.txt or kata.yaml. */
export const resemblesDescription = (path: string): boolean => /(^|\/)katas?\.(json[^/]*|ya?ml|txt)$/i.test(path);

/**
 * The format's files among `paths`: each one's path as the author wrote it, by its path as the format spells it.
 * Letter case does not matter, but an exact name wins. Among the starters, and in a folder of programs, one exact name
 * shuts out all other spellings, so that a folder which worked with exact names keeps the same programs.
 */
export function matchNames(paths: readonly string[]): Map<string, string> {
  const exact = new Set(paths.filter(isKataFile));
  const taken = new Set([...exact].map(rivalry));
  const matched = new Map([...exact].map((path) => [path, path]));
  // Sorted, because a disk and an archive list their files in different orders.
  for (const written of paths.toSorted()) {
    const path = written.replace(/^[^/]+/, (name) => name.toLowerCase());
    if (isKataFile(path) && !matched.has(path) && !taken.has(rivalry(path))) matched.set(path, written);
  }
  return matched;
}

const rivalry = (path: string): string => (starterFiles.includes(path) ? 'starter' : path.split('/')[0]!);
