/** Packs a kata's folder as `kata new` leaves one: with the types and settings that an editor needs. */
import { zipSync } from 'fflate';
import { generatedFiles, tsconfig } from '#content/folder-files/generated-files.ts';
import type { FolderFiles } from '#content/folder-files/layout.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { encodeText } from '#contract/text/codec.ts';

/** `name` is the file's, and is safe in a header. */
export function writeArchive(files: FolderFiles): {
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
  const zip = zipSync(
    Object.fromEntries([...all].map(([path, text]) => [`${description.slug}/${path}`, encodeText(text)])),
  );
  return { name: `${description.slug}.zip`, type: 'application/zip', body: new Blob([new Uint8Array(zip)]).stream() };
}
