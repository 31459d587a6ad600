/**
 * Breadcrumbs for an execution. They start at the workbench for its author, and at the learner's page for an
 * instructor.
 */
import { findKata } from '#content/catalogue.ts';
import { visibleText } from '#content/words/visible-text.ts';
import type { WorkOwner } from '#server/cohort/sharing.ts';
import type { SubmissionDetail } from '#server/submission/queries.ts';
import type { Crumb } from '#ui/execution/viewer/viewer-bar.tsx';
import { learnerHref } from '#app/(learn)/attempts/_history/page-frame.tsx';

export function crumbsOf({ id, kata, attempt }: SubmissionDetail, learner: WorkOwner | null): Crumb[] {
  const title = findKata(kata)?.title ?? kata;
  const submission = { title: 'Submission', href: `/submissions/${id}` };
  if (!learner) return [{ title, href: `/katas/${kata}` }, submission];
  return [
    { title: visibleText(learner.name), href: learnerHref(learner) },
    { title: `${title}, attempt ${attempt.number}`, href: `/attempts/${attempt.id}` },
    submission,
  ];
}
