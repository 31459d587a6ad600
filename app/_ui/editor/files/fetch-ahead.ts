/** Brings files into the browser's cache without running them. Client only. */
import type { Language } from '#contract/language/languages.ts';
import { addressOf, filesOf, type EditorFile } from './editor-files.ts';

/** What the editor needs at once for a language, beside its scripts. The formatter also counts lines. */
export function filesAhead(language: Language, countsLines: boolean): EditorFile[] {
  const { workers } = filesOf[language];
  const own = workers ? [workers.checker, ...(countsLines ? workers.formatter : [])] : [];
  return ['codicon.ttf', 'editor.worker.js', ...own];
}

const fetched = new Set<EditorFile>();

/** Only Chromium's browsers say so. */
export const savesData = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true;

/** Safari has no idle callbacks. */
const untilIdle = (): Promise<unknown> =>
  new Promise((resolve) => (globalThis.requestIdleCallback ?? setTimeout)(resolve));

/**
 * Fetches one file after another at low priority, once the page is idle. It fetches nothing if the user saves data, and
 * begins no more after `signal`. A failure is harmless, because the editor asks for each file when it needs it.
 */
export async function fetchAhead(files: readonly EditorFile[], signal: AbortSignal): Promise<void> {
  if (savesData()) return;
  await untilIdle();
  for (const file of files) {
    if (signal.aborted) return;
    if (!fetched.has(file) && (await download(file).catch(() => false))) fetched.add(file);
  }
}

async function download(file: EditorFile): Promise<boolean> {
  const answer = await fetch(addressOf(file), { priority: 'low' });
  // The cache keeps only what has been read to its end.
  await answer.arrayBuffer();
  return answer.ok;
}
