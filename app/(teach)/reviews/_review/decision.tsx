'use client';
/** Accept or return: below the key in a wide window, and in the footer of a small one. */
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { SavedState } from '#ui/draft/saved-state.tsx';
import type { ReviewState } from './use-review.ts';

/** While the return dialog is open, it shows the refusal instead. */
const refusalOf = ({ work, returning }: ReviewState): string | null => (returning ? null : work.refusal);

export function Decision({ review }: { review: ReviewState }) {
  const refusal = refusalOf(review);
  return (
    <div className={`decide ${refusal ? '' : 'max-wide:hidden'}`}>
      <RefusalNote message={refusal} className="w-full" />
      <span className="contents max-wide:hidden">
        <Buttons review={review} />
      </span>
    </div>
  );
}

/** The key pane shows refusals itself, so the footer leaves them out while that pane is in front. */
export function ActionBar({ review, keyInFront }: { review: ReviewState; keyInFront: boolean }) {
  return (
    <footer className="actionbar flex-wrap wide:hidden">
      {!keyInFront && <RefusalNote message={refusalOf(review)} className="basis-full" />}
      <Buttons review={review} />
    </footer>
  );
}

function Buttons({ review: { work, askReasons, send } }: { review: ReviewState }) {
  return (
    <>
      <SavedState draft={work.draft} standalone="closed" />
      <Button disabled={!work.open} onClick={() => askReasons(true)}>
        <span className="max-wide:hidden">Return with reasons</span>
        <span className="wide:hidden">Return</span>{' '}
        <kbd className="max-wide:hidden" translate="no">
          R
        </kbd>
      </Button>
      <Button look="primary" disabled={!work.open} onClick={() => void send('accepted')}>
        {work.sending ? 'Saving' : 'Accept and next'}{' '}
        <kbd className="max-wide:hidden" translate="no">
          A
        </kbd>
      </Button>
    </>
  );
}
