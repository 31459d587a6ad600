/**
 * What an editor may take for the newest saved work. Its page may be older than that: the browser's Back shows pages as they were made the
 * first time. Pure; what this browser has beyond it and the server has not is the business of open-draft.ts.
 */
import type { Newest } from './ask-newest.ts';
import type { ServerDraft } from './draft-sync.ts';
import type { LocalCopy } from './local-copy.ts';
import type { Work } from './open-draft.ts';
import { copyFor } from './prose-language.ts';
import { contentIn } from './unsaved-languages.ts';

export interface SavedWork {
  /** The newest revision. */
  server: ServerDraft | null;
  /** The newest work in each language. */
  work: Work;
}

/** What to open with, and whether there may be something newer: the server has not said. */
export function savedNow(
  newest: Newest,
  page: SavedWork,
  copies: readonly LocalCopy[],
): SavedWork & { stale: boolean } {
  if (newest.kind === 'known') return { server: newest.draft, work: newest.work, stale: false };
  // It says that there is no draft, and of an attempt that the page is right about.
  if (newest.kind === 'nothing' && newest.attempt !== null) return { ...page, stale: false };
  return { ...newestHere(page, copies), stale: true };
}

/** Without the server: the page's own, or the later revision that an editor of this browser has saved. The same `page` where there is none. */
export function newestHere(page: SavedWork, copies: readonly LocalCopy[]): SavedWork {
  const known = page.server?.revision ?? 0;
  const [latest] = copies.filter(({ unsaved, base }) => !unsaved && base > known).sort((a, b) => b.base - a.base);
  if (latest === undefined) return page;
  const copy = copyFor(page.work.language, latest);
  const { tab, base: revision, changedAt, language, sources, prose } = copy;
  return {
    // It was noted when the answer came: this browser's clock stands in for the server's.
    server: { revision, tab, savedAt: changedAt, content: contentIn(copy) },
    work: { language, sources: { ...page.work.sources, ...sources }, prose: prose ?? page.work.prose },
  };
}
