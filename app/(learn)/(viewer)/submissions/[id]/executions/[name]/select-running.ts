/** Finds the attempt whose clock the viewer's own page shows. Server only. */
import { findKata } from '#content/catalogue.ts';
import type { Actor } from '#server/session/session.ts';
import { selectOpenAttempt } from '#server/attempt/queries.ts';
import type { SubmissionDetail } from '#server/submission/queries.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import { pageAttemptOf } from '#app/(learn)/katas/[slug]/_workbench/props/page-attempt-of.ts';

/** Null unless the reader wrote the submission, and is in a timed attempt at its kata. */
export async function selectRunning(actor: Actor, submission: SubmissionDetail): Promise<PageAttempt | null> {
  const kata = findKata(submission.kata);
  if (!kata || submission.owner !== actor.id) return null;
  const attempt = await selectOpenAttempt(actor, kata.slug);
  if (attempt?.state.kind !== 'open' || attempt.deadlineAt === null) return null;
  return { ...pageAttemptOf(kata, attempt), draft: null };
}
