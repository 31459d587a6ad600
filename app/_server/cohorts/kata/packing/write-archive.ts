/** Packs a kata's folder as `kata new` leaves one: with the types and settings that an editor needs. */
import { type ZippableFile, zipSync } from 'fflate';
import { generatedFiles, tsconfig } from '#content/folder-files/generated-files.ts';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import type { PictureFiles } from '#content/folder-files/whole/read-pictures.ts';
import { encodeText } from '#contract/text/codec.ts';

/** `name` is the file's, and is safe in a header. */
export function writeArchive(
  files: FolderFiles,
  pictureFiles: PictureFiles = new Map(),
): {
  name: string;
  type: string;
  body: ReadableStream<Uint8Array<ArrayBuffer>>;
} {
  const { description, mutants } = parseFolder(files);
  const generated = [...generatedFiles(process.cwd(), description, mutants)];
  const all = new Map([
    ...files,
    ['tsconfig.json', tsconfig],
    ...generated.map(([path, text]) => [`generated/${path}`, text] as const),
  ]);
  const texts = [...all].map(([path, text]) => [path, encodeText(text)] as const);
  // Pictures are compressed already, and trying again would hold up other pages.
  const pictures = [...pictureFiles].map(([path, bytes]): [string, ZippableFile] => [path, [bytes, { level: 0 }]]);
  const zip = zipSync(
    Object.fromEntries([...pictures, ...texts].map(([path, bytes]) => [`${description.slug}/${path}`, bytes])),
  );
  return { name: `${description.slug}.zip`, type: 'application/zip', body: new Blob([new Uint8Array(zip)]).stream() };
}
