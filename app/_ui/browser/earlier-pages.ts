/**
 * Tells this browser's earlier pages that a sitting has begun. The server closes only the pages that it is asked for,
 * so it cannot reach another tab, or a page that Back restores. Client only.
 */

/** Changes whenever a page begins to show a sitting. It is stored, because a frozen page misses messages. */
const markKey = 'quorum-dojo/sitting';

function readMark(): string | null {
  try {
    return window.localStorage.getItem(markKey);
  } catch {
    return null;
  }
}

let knownMark = readMark();
/** The sitting that this document shows, or last showed. */
let shown: { path: string; isShowing: boolean } | null = null;

/** Whether this document has shown a page that a sitting would close. An exam's start page holds no work. */
let hasShownWork = false;

/** False while this document is as good as new for a sitting. */
export const hasEarlierPages = (): boolean => hasShownWork || shown !== null || readMark() !== knownMark;

/** This page shows a sitting, or waits for one, until the returned function is called. */
export function showSitting(): () => void {
  const own = { path: location.pathname, isShowing: true };
  shown = own;
  try {
    window.localStorage.setItem(markKey, String(Date.now()));
  } catch {
    // The exam must go on without storage.
  }
  return () => {
    own.isShowing = false;
    knownMark = readMark();
  };
}

/** Calls `close` if this page turns out to be older than a sitting. It sends no request. */
export function watchForSitting(close: () => void): () => void {
  hasShownWork ||= location.pathname !== '/exam';
  const watching = new AbortController();
  const { signal } = watching;
  const look = () => {
    const mark = readMark();
    if (!shown?.isShowing && mark !== null && mark !== knownMark) close();
  };
  // Within a document, Next shows an earlier page from memory. Only the server knows whether that is open by now.
  const onBack = () => {
    if (shown === null || shown.path === location.pathname) return;
    close();
    location.reload();
  };
  window.addEventListener('storage', look, { signal });
  window.addEventListener('pageshow', look, { signal });
  window.addEventListener('popstate', onBack, { signal, capture: true });
  document.addEventListener('visibilitychange', look, { signal });
  look();
  return () => watching.abort();
}
