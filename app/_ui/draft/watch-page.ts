/** Saves a draft when the learner leaves its page, and retries when they come back. Client only. */
import type { EditorDraft } from './editor-draft.ts';

/**
 * Calls `onRestored` if the browser brings the page back from its back/forward cache. Returns a function that stops
 * watching.
 */
export function watchPage({ keeper, follower }: EditorDraft, onRestored: () => void): () => void {
  const leave = () => void keeper.flush();
  const come = () => {
    keeper.tryNow();
    follower.tryNow();
  };
  const onVisibility = () => (document.visibilityState === 'hidden' ? leave() : come());
  const watching = new AbortController();
  const { signal } = watching;
  window.addEventListener('blur', leave, { signal });
  window.addEventListener('pagehide', leave, { signal });
  window.addEventListener('pageshow', ({ persisted }) => persisted && onRestored(), { signal });
  window.addEventListener('online', come, { signal });
  window.addEventListener('focus', come, { signal });
  document.addEventListener('visibilitychange', onVisibility, { signal });
  return () => watching.abort();
}
