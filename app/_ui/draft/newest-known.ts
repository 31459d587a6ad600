/**
 * Finds the newest saved work that an editor can know of. Its page may be older, because the browser's Back button
 * shows pages as they were first rendered. Pure. open-draft.ts handles work that only this browser has.
 */
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Newest } from './ask-newest.ts';
import type { ServerDraft } from './draft-sync.ts';
import type { LocalCopy } from './local-copy.ts';
import { copyFor } from './prose-language.ts';
import { contentIn } from './unsaved-languages.ts';

export interface SavedWork {
  /** The newest revision. */
  server: ServerDraft | null;
  /** The newest work in each language. */
  work: Work;
}

/** The work to open with. `stale` means that the server has not confirmed it, so something newer may exist. */
export function savedNow(
  newest: Newest,
  page: SavedWork,
  copies: readonly LocalCopy[],
): SavedWork & { stale: boolean } {
  if (newest.kind === 'known') return { server: newest.draft, work: newest.work, stale: false };
  // The server confirms that the attempt has no draft, so the page is right.
  if (newest.kind === 'nothing' && newest.attempt !== null) return { ...page, stale: false };
  return { ...newestHere(page, copies), stale: true };
}

/**
 * Without asking the server: the page's own work, or a later revision saved by an editor in this browser. Returns
 * `page` itself if there is none.
 */
export function newestHere(page: SavedWork, copies: readonly LocalCopy[]): SavedWork {
  const known = page.server?.revision ?? 0;
  const [latest] = copies.filter(({ unsaved, base }) => !unsaved && base > known).sort((a, b) => b.base - a.base);
  if (latest === undefined) return page;
  const copy = copyFor(page.work.language, latest);
  const { tab, base: revision, changedAt, language, sources, prose } = copy;
  return {
    // The copy was written when the answer came, so this browser's clock stands in for the server's.
    server: { revision, tab, savedAt: changedAt, content: contentIn(copy) },
    work: { language, sources: { ...page.work.sources, ...sources }, prose: prose ?? page.work.prose },
  };
}
