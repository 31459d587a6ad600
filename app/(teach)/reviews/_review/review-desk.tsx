'use client';
/** The reviewer's desk: the queue, the text with remarks in its margin, and the key with its marks. */
import { useRouter } from 'next/navigation';
import { visibleText } from '#content/words/visible-text.ts';
import { grouped } from '#contract/text/counted.ts';
import { Desk, useFront } from '#ui/desk/desk.tsx';
import { MarkingHead } from '#ui/desk/marking-head.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import { ProseDiverged } from '#ui/prose/drafting/prose-diverged.tsx';
import { markedCount } from '#ui/prose/review/marks.ts';
import { remarksOf, reviewShape } from '#ui/prose/review/review-prose.ts';
import type { QueueView } from '../_queue/queue-view.ts';
import { QueuePane } from '../_queue/queue.tsx';
import { SavedRemarksContext, useSavedRemarks } from '../_remarks/use-saved-remarks.ts';
import { ActionBar, Decision } from './decision.tsx';
import { KeyPane } from './key-pane.tsx';
import { ReturnDialog } from './return-dialog.tsx';
import type { ReviewDeskProps } from './review-desk-props.ts';
import { TextPane } from './text-pane.tsx';
import { useReview, type ReviewState } from './use-review.ts';
import '../reviews.css';

const closed = 'This review is closed. It was completed elsewhere, or the author has submitted a newer version.';

export function ReviewDesk(props: ReviewDeskProps) {
  const { queue, writing, rubric } = props;
  const savedRemarks = useSavedRemarks(props.savedRemarks);
  const front = useFront<'queue' | 'text' | 'key'>('text');
  const review = useReview(props);
  const { work, draft } = review;
  useReviewKeys(review, queue, () => writing.kind === 'analysis' && front.show('text'));
  const head = (
    <MarkingHead work={work} to={queue.here} why={closed}>
      {draft.reasons !== '' && (
        <p className="w-full wrap-anywhere whitespace-pre-line" dir="auto">
          {visibleText(draft.reasons)}
        </p>
      )}
    </MarkingHead>
  );
  return (
    <SavedRemarksContext value={savedRemarks}>
      <Desk
        head={head}
        tabs={[
          { name: 'queue', label: 'Queue', badge: <span className="count">{grouped(queue.total)}</span> },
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
          kind={writing.kind}
          costs={props.returnCosts}
          reasons={draft.reasons}
          remarks={remarksOf(draft).length}
          sending={work.sending}
          refusal={work.refusal}
          onChange={(reasons) => review.write((before) => ({ ...before, reasons }))}
          onReturn={() => void review.send()}
          onClose={() => review.askReasons(false)}
        />
      )}
      <ProseDiverged draft={work.draft} what="review" shape={reviewShape(rubric)} />
    </SavedRemarksContext>
  );
}

function ReviewPanes({ page, review }: { page: ReviewDeskProps; review: ReviewState }) {
  const { queue, writing, rubric, name, quoted, reviews, changes, related } = page;
  const { reviewing, draft, remarks, current } = review;
  return (
    <>
      <h1 className="sr-only">Review of {name}</h1>
      <QueuePane queue={queue} current={writing.id} />
      <TextPane
        writing={writing}
        name={name}
        quoted={quoted}
        changes={changes}
        related={related}
        heldElsewhere={page.heldElsewhere}
        current={current}
        beside={reviewing ? remarks.beside : undefined}
      />
      <KeyPane
        writing={writing}
        rubric={rubric}
        reviews={reviews}
        current={current}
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

/**
 * J and K move through the queue, N writes a remark and S saves the marks. Calls `onRemark` before it opens a
 * remark's field, so that the desk can show the right pane.
 */
function useReviewKeys(review: ReviewState, queue: QueueView, onRemark: () => void): void {
  const router = useRouter();
  const go = (href: string | null) => href !== null && router.push(href);
  useKeys({
    j: () => queue.hasNext && void review.nextAddress().then(go),
    k: () => go(queue.previous),
    ...(review.work.open && {
      n: () => {
        onRemark();
        review.remarks.begin(review.line ?? '');
      },
      s: review.save,
    }),
  });
}
