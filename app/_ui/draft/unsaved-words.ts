import { isSaved, type DraftSync } from './draft-sync.ts';

export const notSaved = 'Couldn’t save your latest changes. They’re kept in this browser. Try again.';

/** Tells a learner who is about to submit why their draft is not fully saved; null if it is. */
export function unsavedWords(sync: DraftSync, unreachable = notSaved): string | null {
  if (sync.kind === 'too-large') return sync.message;
  if (sync.kind === 'offline') return sync.trouble.kind === 'refused' ? sync.trouble.message : unreachable;
  return isSaved(sync) ? null : notSaved;
}
