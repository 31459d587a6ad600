/** Brings an uploaded folder into the one form in which it is stored. Pure. */
import { FolderError, type FolderFiles } from '#content/folder-files/layout.ts';
import { oddName } from '#contract/folder/files.ts';

/** Without a byte order mark, and with Unix line ends. Throws a `FolderError`. */
export function tidyFiles(files: FolderFiles): FolderFiles {
  const [problem] = [...files.keys()].flatMap((path) => (path.includes('/') && oddName(path)) || []);
  if (problem) throw new FolderError(problem);
  return new Map([...files].map(([path, text]) => [path.normalize(), tidyText(text)]));
}

export const tidyText = (text: string): string =>
  text
    .replace(/^\uFEFF+/, '')
    .replace(/\r\n?/g, '\n')
    .toWellFormed();
