import type { DraftSync } from './draft-sync.ts';

/** Tells a learner who is about to submit why their draft is not fully saved; null if it is. */
export function unsavedWords(sync: DraftSync): string | null {
  switch (sync.kind) {
    case 'clean':
    case 'saved':
      return null;
    case 'too-large':
      return sync.message;
    case 'offline':
      if (sync.trouble.kind === 'refused') return sync.trouble.message;
      break;
    case 'dirty':
    case 'saving':
    case 'diverged':
    case 'ended':
      break;
  }
  return 'Couldn’t save your latest changes. They’re kept in this browser. Try again.';
}
