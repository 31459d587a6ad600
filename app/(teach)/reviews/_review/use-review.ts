'use client';
/** The review in progress: its draft, the current line of the key, and the outcome that its marks give. */
import { useRouter } from 'next/navigation';
import { useEffect, useState } from 'react';
import { assess } from '#content/prose/rubric.ts';
import { submitReview, takeNext } from '#server/work/review/actions.ts';
import type { ReviewGiven } from '#server/work/review/record-review.ts';
import { useStandaloneDraft } from '#ui/prose/drafting/use-standalone-draft.ts';
import { proseOfReview, reviewOf, remarksOf, type ReviewDraft } from '#ui/prose/review/review-prose.ts';
import { useMarkKeys } from '#ui/prose/review/use-mark-keys.ts';
import { useRemarks } from '../_remarks/use-remarks.tsx';
import type { ReviewDeskProps } from './review-desk-props.ts';

interface ReviewToSend {
  writing: string;
  draft: ReviewDraft;
  /** The latest review that the page shows. */
  seen: string | null;
  /** The revision of the draft being sent. */
  revision: number;
}

/** Sends a review to the server. Resolves to the reason for a refusal, or to null once the review is recorded. */
async function sendReview({ draft, ...review }: ReviewToSend): Promise<string | null> {
  const { marks, reasons } = draft;
  const given: ReviewGiven = { ...review, marks, remarks: remarksOf(draft), reasons };
  const answer = await submitReview(given);
  return answer.kind === 'refused' ? answer.message : null;
}

export function useReview({ account, unsent, queue, writing, rubric, returnCosts }: ReviewDeskProps) {
  const router = useRouter();
  const { text, draft: server } = unsent;
  const work = useStandaloneDraft({ account, text, server, begin: {}, idle: !writing.may.review });
  const draft = reviewOf(work.prose);
  const write = (change: (before: ReviewDraft) => ReviewDraft) =>
    work.write((before) => proseOfReview(change(reviewOf(before))));
  const [line, setLine] = useState<string | null>(rubric.lines[0]?.id ?? null);
  const [returning, setReturning] = useState(false);
  const reviewing = writing.may.review && work.ready;
  const current = reviewing ? line : null;
  const remarks = useRemarks({ rubric, draft, write, readOnly: !work.open, current, onCurrent: setLine });
  useMarkKeys(
    work.open ? { rubric, marks: draft.marks, current: line, onMark: remarks.mark, onCurrent: setLine } : null,
  );
  useEffect(() => {
    if (line === null) return;
    for (const selector of [`#answer-${line.slice(1)}`, `[data-line="${CSS.escape(line)}"]`])
      document.querySelector(selector)?.scrollIntoView({ block: 'nearest' });
  }, [line]);

  const nextAddress = async (): Promise<string> => {
    const answer = await takeNext({ filter: queue.filter, after: writing.id }).catch(() => null);
    return answer?.kind === 'done' ? answer.href : queue.oldest;
  };
  const send = async () => {
    const seen = writing.reviews.at(-1)?.id ?? null;
    const taken = await work.deliver((prose, revision) =>
      sendReview({ writing: writing.id, draft: reviewOf(prose), seen, revision }),
    );
    if (!taken) return;
    router.push(queue.afterwards ?? (await nextAddress()));
    router.refresh();
  };
  const askReasons = (asked: boolean) => {
    work.dismiss();
    setReturning(asked);
  };
  const assessment = assess(rubric, draft.marks);
  const outcome = assessment.kind === 'assessed' ? assessment.outcome : null;
  // Remarks are reasons enough, but the reviewer must first see a loss of points, or reasons that they began earlier.
  const asksFirst =
    outcome === 'returned' &&
    (remarksOf(draft).length === 0 || draft.reasons !== '' || returnCosts.some(({ before, after }) => after < before));
  const save = () => (asksFirst ? askReasons(true) : void send());
  const decision = { outcome, asksFirst, save, returning, askReasons, send };
  return { work, draft, write, remarks, reviewing, line, current, setLine, nextAddress, ...decision };
}

export type ReviewState = ReturnType<typeof useReview>;
