/** Reads the body that a page uploads: a ZIP file, or a form whose fields are a folder's files, named by their paths. */
import { FolderError, type FolderFiles } from '#content/folder-files/layout.ts';
import { kataArchiveLimit, pushLimit } from '#contract/access/body-limits.ts';
import { archiveTooLarge } from '#contract/folder/upload.ts';
import { boundedBytes } from '#domain/bounded-body.ts';
import { readArchive } from './read-archive.ts';
import { readPicked } from './read-picked.ts';

const unreadable = 'The folder didn’t arrive in one piece. Upload it again.';

/** Throws a `FolderError`. */
export async function readUpload(request: Request): Promise<FolderFiles> {
  const type = request.headers.get('content-type') ?? '';
  const isForm = type.startsWith('multipart/form-data');
  // The page sends only the format's files, which come to 2.3 MB at most.
  const bytes = await boundedBytes(request, (isForm ? pushLimit : kataArchiveLimit).bytes);
  if (bytes === null) throw new FolderError(isForm ? unreadable : archiveTooLarge);
  const body = Buffer.from(bytes);
  if (!isForm) return readArchive(body);

  const form = await new Response(body, { headers: { 'content-type': type } }).formData().catch(() => {
    throw new FolderError(unreadable);
  });
  const listed = [...form].flatMap(([path, file]) =>
    typeof file === 'string' ? [] : { path, bytes: file.size, file },
  );
  return readPicked(listed, async ({ file }) => Buffer.from(await file.arrayBuffer()));
}
