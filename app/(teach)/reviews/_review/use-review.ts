'use client';
/** The review in progress: its draft, the current line of the key, and the decision to accept or return. */
import { useRouter } from 'next/navigation';
import { useEffect, useState } from 'react';
import { proseOfReview, reviewOf, type ReviewDraft } from '#ui/prose/review/review-prose.ts';
import { useStandaloneDraft } from '#ui/prose/drafting/use-standalone-draft.ts';
import { useMarkKeys } from '#ui/prose/review/use-mark-keys.ts';
import type { ReviewDeskProps } from './review-desk-props.ts';
import { sendReview } from './send-review.ts';
import { useRemarks } from '../_remarks/use-remarks.tsx';

export function useReview({ account, unsent, queue, writing, rubric }: ReviewDeskProps) {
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

  const send = async (outcome: 'accepted' | 'returned') => {
    const seen = writing.reviews.at(-1)?.id ?? null;
    const taken = await work.deliver((prose, revision) =>
      sendReview({ writing: writing.id, outcome, draft: reviewOf(prose), seen, revision }),
    );
    if (!taken) return;
    router.push(queue.afterwards);
    router.refresh();
  };
  const askReasons = (asked: boolean) => {
    work.dismiss();
    setReturning(asked);
  };
  return { work, draft, write, remarks, reviewing, line, current, setLine, returning, askReasons, send };
}

export type ReviewState = ReturnType<typeof useReview>;
