/** Makes the body of a push. The site reads the folder as `kata check` would, so it gets the names as they are spelt. */
import type { FolderEntries } from '#content/folder-files/layout.ts';
import { readWholeFolder, type WholeFolder } from '#content/folder-files/whole/whole-folder.ts';
import type { KataFolder } from '#contract/api/own-katas.ts';
import { listOtherFiles } from '#contract/folder/upload.ts';

export interface PackedFolder {
  folder: WholeFolder;
  body: KataFolder;
}

/**
 * It sends each file that reading the folder has opened, even if that has a mistake, so that the site can say which. It
 * lists the others. Throws a `FolderError`.
 */
export function packFolder(entries: FolderEntries): PackedFolder {
  const opened = new Map<string, Buffer>();
  const watched = [...entries].map(([path, { bytes, read }]) => {
    const readAndKeep = (): Buffer => opened.set(path, Buffer.from(read())).get(path)!;
    return [path, { bytes, read: readAndKeep }] as const;
  });
  const folder = readWholeFolder(new Map(watched));

  const texts = new Map([...folder.files].map(([path, text]) => [folder.written.get(path)!, text]));
  // A text that was left out travels like a picture, because it may not even decode.
  const encoded = [...opened]
    .filter(([path]) => !texts.has(path))
    .map(([path, bytes]) => [path, bytes.toString('base64')] as const);
  const others = [...entries].flatMap(([path, { bytes }]) => (opened.has(path) ? [] : { path, bytes }));
  const named = new Set(folder.written.values());
  const otherFiles = listOtherFiles(others, ({ path }) => named.has(path));
  return { folder, body: { files: Object.fromEntries(texts), pictures: Object.fromEntries(encoded), otherFiles } };
}
