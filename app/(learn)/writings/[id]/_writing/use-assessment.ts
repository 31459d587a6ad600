'use client';
/** The marks on a learner's own text: a draft while they assess it, and the latest review's otherwise. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import type { Mark } from '#content/prose/rubric.ts';
import { useStandaloneDraft } from '#ui/prose/drafting/use-standalone-draft.ts';
import { proseOfReview, reviewOf } from '#ui/prose/review/review-prose.ts';
import { useMarkKeys } from '#ui/prose/review/use-mark-keys.ts';
import type { WritingDeskProps } from './writing-desk-props.ts';

export function useAssessment({ account, writing, draft: server, onAssess }: WritingDeskProps) {
  const router = useRouter();
  const { rubric, reviews, may } = writing;
  const assessing = may.selfAssess && rubric !== null;
  const work = useStandaloneDraft({
    account,
    text: { kind: 'assessment', writing: writing.id },
    server,
    begin: {},
    idle: !assessing,
  });
  const marks = assessing ? reviewOf(work.prose).marks : (reviews.at(-1)?.marks ?? {});
  const [current, setCurrent] = useState<string | null>(may.selfAssess ? (rubric?.lines[0]?.id ?? null) : null);
  const onMark = (line: string, mark: Mark) =>
    work.write((before) => {
      const review = reviewOf(before);
      return proseOfReview({ ...review, marks: { ...review.marks, [line]: mark } });
    });
  useMarkKeys(assessing && work.open ? { rubric, marks, current, onMark, onCurrent: setCurrent } : null);

  const send = async () => {
    const taken = await work.deliver(async (prose, revision) => {
      const answer = await onAssess({ writing: writing.id, marks: reviewOf(prose).marks, revision });
      return answer.kind === 'refused' ? answer.message : null;
    });
    if (taken) router.refresh();
  };
  return { work, assessing, marks, onMark, current, setCurrent, send };
}

export type AssessmentState = ReturnType<typeof useAssessment>;
