'use client';
/** The reviewer's desk: the queue, the text with remarks in its margin, and the key with its marks. */
import { visibleText } from '../../../../content/words/visible-text.ts';
import { Desk, Pane, useFront } from '../../../_ui/desk/desk.tsx';
import { MarkingHead } from '../../../_ui/desk/marking-head.tsx';
import { markedCount } from '../../../_ui/prose/marks.ts';
import { ProseDiverged } from '../../../_ui/prose/prose-diverged.tsx';
import { remarksOf, reviewShape } from '../../../_ui/prose/review-prose.ts';
import { ActionBar, Decision } from './decision.tsx';
import { KeyPane } from './key-pane.tsx';
import { Queue } from './queue.tsx';
import { ReturnDialog } from './return-dialog.tsx';
import type { ReviewDeskProps } from './review-desk-props.ts';
import { TextPane } from './text-pane.tsx';
import { useReviewKeys } from './use-review-keys.ts';
import { useReview, type ReviewState } from './use-review.ts';

const closed = 'This review is closed. It was completed elsewhere, or the author has submitted a newer version.';

export function ReviewDesk(props: ReviewDeskProps) {
  const { waiting, writing, rubric } = props;
  const front = useFront<'queue' | 'text' | 'key'>('text');
  const review = useReview(props);
  const { work, draft } = review;
  useReviewKeys(review, () => writing.kind === 'analysis' && front.show('text'));
  const head = (
    <MarkingHead work={work} to={`/reviews/${writing.id}`} why={closed}>
      {draft.reasons !== '' && (
        <p className="w-full wrap-anywhere whitespace-pre-line" dir="auto">
          {visibleText(draft.reasons)}
        </p>
      )}
    </MarkingHead>
  );
  return (
    <>
      <Desk
        head={head}
        tabs={[
          { name: 'queue', label: 'Queue', badge: <span className="count">{waiting.length}</span> },
          { name: 'text', label: 'Text' },
          { name: 'key', label: 'Key and rubric' },
        ]}
        front={front}
        className="desk desk-review"
        foot={review.reviewing && <ActionBar review={review} keyInFront={front.pane === 'key'} />}
      >
        <ReviewPanes page={props} review={review} />
      </Desk>
      {review.returning && (
        <ReturnDialog
          reasons={draft.reasons}
          remarks={remarksOf(draft).length}
          sending={work.sending}
          refusal={work.refusal}
          onChange={(reasons) => review.write((before) => ({ ...before, reasons }))}
          onReturn={() => void review.send('returned')}
          onClose={() => review.askReasons(false)}
        />
      )}
      <ProseDiverged draft={work.draft} what="review" shape={reviewShape(rubric)} />
    </>
  );
}

function ReviewPanes({ page, review }: { page: ReviewDeskProps; review: ReviewState }) {
  const { waiting, writing, rubric, name, quoted, reviews, changes } = page;
  const { reviewing, draft, remarks, current } = review;
  return (
    <>
      <h1 className="sr-only">Review of {name}</h1>
      <Pane name="queue" label="Queue">
        <div className="pane-head">
          <h2 className="grow">Waiting</h2>
          <span className="text-12 text-ink-3">oldest first</span>
        </div>
        <div className="pane-body p-0" tabIndex={0} role="region" aria-label="Awaiting review">
          <Queue waiting={waiting} current={writing.id} />
        </div>
        <p className="pane-foot max-wide:hidden">
          <span>
            <kbd translate="no">J</kbd> <kbd translate="no">K</kbd> next, previous
          </span>
        </p>
      </Pane>
      <TextPane {...{ writing, name, quoted, changes, current }} beside={reviewing ? remarks.beside : undefined} />
      <KeyPane
        {...{ writing, rubric, reviews, current }}
        marks={reviewing ? draft.marks : (writing.reviews.at(-1)?.marks ?? {})}
        marked={markedCount(rubric, draft.marks)}
        onMark={reviewing ? remarks.mark : undefined}
        onCurrent={reviewing ? review.setLine : undefined}
        below={reviewing && writing.kind !== 'analysis' ? remarks.below : undefined}
      >
        {reviewing && <Decision review={review} />}
      </KeyPane>
    </>
  );
}
