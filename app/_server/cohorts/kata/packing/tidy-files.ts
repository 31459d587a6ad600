/** Brings an uploaded folder into the one form in which it is stored. Pure. */
import { FolderError, type FolderFiles } from '#content/folder-files/layout.ts';
import { isKataFile } from '#contract/folder/files.ts';

/** Names go into reports and downloads, so each must be safe to unpack on any system. */
const plainProgram = /^\w+\/[\p{L}\p{M}\p{N} _.,+()-]{1,100}$/u;

/** Keeps only the format's files, without a byte order mark and with Unix line ends. Throws a `FolderError`. */
export function tidyFiles(files: FolderFiles): FolderFiles {
  const known = [...files].filter(([path]) => isKataFile(path));
  const odd = known.find(([path]) => path.includes('/') && !plainProgram.test(path));
  if (odd)
    throw new FolderError(
      `Rename ${JSON.stringify(odd[0].slice(0, 120))}. Use at most 100 letters, digits, spaces, dots and hyphens.`,
    );
  return new Map(known.map(([path, text]) => [path.normalize(), tidyText(text)]));
}

const tidyText = (text: string): string =>
  text
    .replace(/^\uFEFF+/, '')
    .replace(/\r\n?/g, '\n')
    .toWellFormed();
