'use client';
/** The marks on a learner's own text: a draft while they assess it, and its review's otherwise. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import type { Mark } from '#content/prose/rubric.ts';
import { submitSelfAssessment } from '#server/work/review/actions.ts';
import type { WritingDetail } from '#server/work/writing/queries.ts';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import { useStandaloneDraft } from '#ui/prose/drafting/use-standalone-draft.ts';
import { proseOfReview, reviewOf } from '#ui/prose/review/review-prose.ts';
import { useMarkKeys } from '#ui/prose/review/use-mark-keys.ts';

export interface AssessmentSettings {
  /** The writer's id. */
  account: string;
  writing: WritingDetail;
  /** The server's draft of an unfinished self-assessment. */
  draft: ServerDraft | null;
}

/** The learner has finished it in another tab, or has joined a cohort. */
export const checkClosed = 'This check was closed elsewhere.';

export function useAssessment({ account, writing, draft: server }: AssessmentSettings) {
  const router = useRouter();
  const { rubric, may } = writing;
  const assessing = may.selfAssess && rubric !== null;
  /** No marks could get this version accepted. */
  const mustRevise = assessing && writing.claims?.tooFew === true;
  const isMarking = assessing && !mustRevise;
  const work = useStandaloneDraft({
    account,
    text: { kind: 'assessment', writing: writing.id },
    server,
    begin: {},
    idle: !assessing,
  });
  const marks = assessing ? reviewOf(work.prose).marks : writing.marks;
  const [current, setCurrent] = useState<string | null>(may.selfAssess ? (rubric?.lines[0]?.id ?? null) : null);
  const onMark = (line: string, mark: Mark) =>
    work.write((before) => {
      const review = reviewOf(before);
      return proseOfReview({ ...review, marks: { ...review.marks, [line]: mark } });
    });
  useMarkKeys(isMarking && work.open ? { rubric, marks, current, onMark, onCurrent: setCurrent } : null);

  const send = async () => {
    const taken = await work.deliver(async (prose, revision) => {
      const answer = await submitSelfAssessment({ writing: writing.id, marks: reviewOf(prose).marks, revision });
      return answer.kind === 'refused' ? answer.message : null;
    });
    if (taken && mustRevise) router.push(`/writings/${writing.id}/again`);
    else if (taken) router.refresh();
  };
  const disabled = !work.open && !work.sending;
  /** The props of `RubricMarks`. */
  const marking = isMarking ? { marks, onMark, disabled, current, onCurrent: setCurrent } : { marks };
  return { work, assessing, mustRevise, marks, marking, send };
}

export type AssessmentState = ReturnType<typeof useAssessment>;
