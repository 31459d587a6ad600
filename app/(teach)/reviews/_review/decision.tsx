'use client';
/** Saves the marks, and says beforehand what they decide: below the key in a wide window, and in a small one's footer. */
import { counted } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { SavedState } from '#ui/draft/saved-state.tsx';
import { remarksOf } from '#ui/prose/review/review-prose.ts';
import type { ReviewState } from './use-review.ts';

/** While the return dialog is open, it shows the refusal instead. */
const refusalOf = ({ work, returning }: ReviewState): string | null => (returning ? null : work.refusal);

export function Decision({ review }: { review: ReviewState }) {
  const refusal = refusalOf(review);
  return (
    <div className={`decide ${refusal ? '' : 'max-wide:hidden'}`}>
      <RefusalNote message={refusal} className="w-full" />
      <span className="contents max-wide:hidden">
        <SaveMarks review={review} />
      </span>
    </div>
  );
}

/** The key pane shows refusals itself, so the footer leaves them out while that pane is in front. */
export function ActionBar({ review, keyInFront }: { review: ReviewState; keyInFront: boolean }) {
  return (
    <footer className="actionbar flex-wrap wide:hidden">
      {!keyInFront && <RefusalNote message={refusalOf(review)} className="basis-full" />}
      <SaveMarks review={review} />
    </footer>
  );
}

function SaveMarks({ review }: { review: ReviewState }) {
  const { work, save } = review;
  return (
    <>
      <SavedState draft={work.draft} standalone="closed" />
      <span className="min-w-0 grow basis-0 text-13 text-ink-2" role="status">
        <Outlook review={review} />
      </span>
      <Button look="primary" className="flex-none" disabled={!work.open} onClick={save}>
        {work.sending ? 'Saving' : 'Save marks'}{' '}
        <kbd className="max-wide:hidden" translate="no">
          S
        </kbd>
      </Button>
    </>
  );
}

function Outlook({ review: { outcome, asksFirst, draft } }: { review: ReviewState }) {
  if (outcome === null) return 'To accept it, two thirds must be met and none missing.';
  if (outcome === 'accepted') return <b className="text-ink">These marks accept it.</b>;
  return (
    <>
      <b className="text-ink">These marks return it</b>
      {asksFirst ? '. Your reasons come next.' : `, with your ${counted(remarksOf(draft).length, 'remark')}.`}
    </>
  );
}
