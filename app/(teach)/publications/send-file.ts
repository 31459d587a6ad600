/** Uploads a saved report. */
import { fileLimitBytes, fileTooLarge, refused } from '#domain/publication/reading/report.ts';
import type { Uploaded } from '#server/publication/upload.ts';

/** Rejects if the site does not answer. */
export async function sendFile(incident: string, file: File, confirmed: boolean): Promise<Uploaded> {
  if (file.size > fileLimitBytes) return fileTooLarge;
  const query = new URLSearchParams({ name: file.name, confirmed: String(confirmed) });
  const response = await fetch(`/api/publications/${incident}?${query}`, { method: 'POST', body: file });
  if (response.status === 413)
    return refused(
      'The file is too large for the proxy in front of this site. Save the page as “Webpage, Complete” and upload only the .html file, or raise the proxy’s limit.',
    );
  if (response.status >= 500) throw new Error(`The upload failed with status ${response.status}.`);
  return (await response.json()) as Uploaded;
}
