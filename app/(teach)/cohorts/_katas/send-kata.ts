/** Sends a kata from the browser: a ZIP file whole, and of a folder only the few files that count. */
import { isForeignFolder, pickFiles } from '#contract/folder/pick-files.ts';
import { archiveMebibytesMax, archiveTooLarge, type Uploaded } from '#contract/folder/upload.ts';
import { folderForm } from './folder-form.ts';

interface ChosenFile {
  path: string;
  file: File;
}

export const chosenFile = (file: File, path = file.webkitRelativePath): ChosenFile => ({ path, file });

const problem = (sentence: string): Uploaded => ({ kind: 'problems', problems: [sentence] });

/** Rejects if the site does not answer. */
async function post(cohort: string, body: File | FormData): Promise<Uploaded> {
  const response = await fetch(`/api/cohorts/${cohort}/katas`, { method: 'POST', body });
  if (response.status === 413)
    return problem('This is too large for the proxy in front of this site. Upload the folder rather than a ZIP file.');
  if (response.status >= 500) throw new Error(`The upload failed with status ${response.status}.`);
  return (await response.json()) as Uploaded;
}

export const sendArchive = async (cohort: string, file: File): Promise<Uploaded> =>
  file.size > archiveMebibytesMax * 1024 * 1024 ? problem(archiveTooLarge) : post(cohort, file);

export async function sendFolder(cohort: string, chosen: readonly ChosenFile[]): Promise<Uploaded> {
  const picked = pickFiles(chosen);
  if (picked.kind === 'problems') return picked;
  return post(cohort, await folderForm(new Map([...picked.files].map(([path, { file }]) => [path, file]))));
}

/** Call it while the drop's event lasts, because the browser empties the transfer afterwards. */
export async function sendDropped(cohort: string, { items, files }: DataTransfer): Promise<Uploaded> {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (files.length === 1 && !entries[0]?.isDirectory) return sendArchive(cohort, files[0]!);
  return sendFolder(cohort, await filesIn(entries));
}

async function filesIn(entries: readonly FileSystemEntry[]): Promise<ChosenFile[]> {
  const found = entries.map(async (entry) => {
    if (entry.isDirectory)
      return isForeignFolder(entry.name)
        ? []
        : filesIn(await entriesOf((entry as FileSystemDirectoryEntry).createReader()));
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [chosenFile(file, entry.fullPath)];
  });
  return (await Promise.all(found)).flat();
}

/** A reader hands out a folder's entries in batches, and then an empty one. */
async function entriesOf(reader: FileSystemDirectoryReader): Promise<FileSystemEntry[]> {
  const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
  return batch.length === 0 ? [] : [...batch, ...(await entriesOf(reader))];
}
