/** Finds a kata's few files among all that a chosen folder or an archive holds. Browsers load this too. Pure. */
import { fileBytesMax, isKataFile, tooLarge, tooManyPrograms } from './files.ts';

export interface Listed {
  /** As its packer wrote it, perhaps with backslashes and with folders around the kata. */
  path: string;
  bytes: number;
}

export type Picked<Entry> =
  /** By their paths within the kata's folder. */
  { kind: 'picked'; files: Map<string, Entry> } | { kind: 'problems'; problems: string[] };

const foreignFolders = new Set(['__MACOSX', '.git', 'node_modules', 'generated']);

/** Programs fill such a folder, so a kata.json there is not the author's. */
export const isForeignFolder = (name: string): boolean => foreignFolders.has(name);

const problem = (sentence: string): Picked<never> => ({ kind: 'problems', problems: [sentence] });

/** A path may be of any length. */
const quoted = (path: string): string => (path.length > 100 ? `…${path.slice(-100)}` : path);

/** The kata's folder is the one with kata.json. This reads no file. */
export function pickFiles<Entry extends Listed>(entries: readonly Entry[]): Picked<Entry> {
  const own = entries.flatMap((entry) => {
    const names = entry.path.split(/[/\\]/).filter((name) => name !== '' && name !== '.');
    return /[/\\]$/.test(entry.path) || names.some(isForeignFolder) ? [] : { entry, path: names.join('/') };
  });
  const [first, second] = new Set(own.map(({ path }) => path).filter((path) => /(^|\/)kata\.json$/.test(path)));
  if (first === undefined) return problem('There is no kata.json in this upload. Choose the folder that has it.');
  if (second !== undefined)
    return problem(`This upload has more than one kata: ${quoted(first)} and ${quoted(second)}. Upload one at a time.`);

  const home = first.slice(0, -'kata.json'.length);
  const files = new Map<string, Entry>();
  for (const { entry, path } of own) {
    const within = path.slice(home.length);
    if (!path.startsWith(home) || !isKataFile(within)) continue;
    if (files.has(within)) return problem(`${quoted(within)} is in this upload twice. Pack the folder again.`);
    if (entry.bytes > fileBytesMax) return problem(tooLarge(quoted(within)));
    files.set(within, entry);
  }
  const tooMany = tooManyPrograms([...files.keys()]);
  return tooMany ? problem(tooMany) : { kind: 'picked', files };
}
