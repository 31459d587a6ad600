/** Reads the body that a page uploads: a ZIP file, or a form whose fields are a folder's files, named by their paths. */
import { type FolderEntries, FolderError } from '#content/folder-files/layout.ts';
import { kataArchiveLimit, pushLimit } from '#contract/access/body-limits.ts';
import { otherFilesSchema } from '#contract/api/own-katas.ts';
import { archiveTooLarge, otherFilesField } from '#contract/folder/upload.ts';
import { boundedBytes } from '#domain/bounded-body.ts';
import { neverSent, pickedEntries } from './picked-entries.ts';
import { readArchive } from './read-archive.ts';

const unreadable = 'The folder didn’t arrive in one piece. Upload it again.';

/** Throws a `FolderError`. */
export async function readUpload(request: Request): Promise<FolderEntries> {
  const type = request.headers.get('content-type') ?? '';
  const isForm = type.startsWith('multipart/form-data');
  // The page sends only the texts and the pictures that they name, as a push does.
  const bytes = await boundedBytes(request, (isForm ? pushLimit : kataArchiveLimit).bytes);
  if (bytes === null) throw new FolderError(isForm ? unreadable : archiveTooLarge);
  const body = Buffer.from(bytes);
  if (!isForm) return readArchive(body);

  const form = await new Response(body, { headers: { 'content-type': type } }).formData().catch(() => {
    throw new FolderError(unreadable);
  });
  const listed: { path: string; bytes: number; content?: Buffer }[] = otherFilesIn(form);
  for (const [path, file] of form)
    if (typeof file !== 'string')
      listed.push({ path, bytes: file.size, content: Buffer.from(await file.arrayBuffer()) });
  return pickedEntries(listed, ({ content }, path) => content ?? neverSent(path));
}

function otherFilesIn(form: FormData): { path: string; bytes: number }[] {
  const json = form.get(otherFilesField);
  if (typeof json !== 'string') return [];
  try {
    return Object.entries(otherFilesSchema.parse(JSON.parse(json))).map(([path, bytes]) => ({ path, bytes }));
  } catch {
    throw new FolderError(unreadable);
  }
}
