/** An unsent review or self-assessment: which text it is, who writes it, and whether it can still be edited. */
import { standaloneName, type StandaloneText } from '#contract/attempt/draft.ts';
import { detailsOf, withMiss, withReviews, writingState } from '#domain/work/writing/state.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { listLaterVersions, type StandaloneState, type ProseText } from './next-version.ts';
import { mayReview, maySelfAssess } from './policy.ts';
import { relationshipOf } from './relationship.ts';
import { reviewingIn } from './text-cohorts.ts';

type Transaction = Prisma.TransactionClient;

export type Judgement = Exclude<StandaloneText, ProseText>;

/**
 * The review of this writing that this reviewer would send next. Each of their reviews is a separate text, so a late
 * tab cannot bring back one that was sent. Other reviewers' reviews do not affect it.
 */
export async function nextReview(
  from: Pick<Transaction, 'review'>,
  reviewerId: string,
  writing: string,
): Promise<Judgement> {
  const last = await from.review.findFirst({
    where: { writingId: writing, reviewerId },
    orderBy: [{ createdAt: 'desc' }, { id: 'desc' }],
    select: { id: true },
  });
  return reviewAfter(writing, last);
}

/** The same, for a caller that knows the reviewer's last review of the writing. */
export const reviewAfter = (writing: string, last: { id: string } | null): Judgement =>
  last === null ? { kind: 'review', writing } : { kind: 'review-again', review: last.id };

/** Whether this actor may still write the review or self-assessment. A text that is not theirs to judge is unknown. */
export async function selectJudgementState(
  transaction: Transaction,
  actor: Actor,
  text: Judgement,
): Promise<StandaloneState> {
  const row = await transaction.writing.findFirst({
    where:
      text.kind === 'review-again'
        ? { reviews: { some: { id: text.review, reviewerId: actor.id } } }
        : { id: text.writing },
    omit: { text: true },
    include: withReviews,
  });
  if (row === null) return { kind: 'unknown' };
  const { id, accountId, kata } = row;
  const relationship = await relationshipOf(actor, row, transaction);
  const state = withMiss(writingState(row.complete, detailsOf(row)), row.miss, relationship.writerInCohort);
  const judged = { accountId, state };
  if (text.kind === 'assessment') {
    if (accountId !== actor.id) return { kind: 'unknown' };
    return maySelfAssess(actor, judged, relationship).kind === 'allowed' ? { kind: 'open', kata } : { kind: 'ended' };
  }
  if (mayReview(actor, judged, relationship).kind === 'denied') return { kind: 'unknown' };
  const isNext = standaloneName(await nextReview(transaction, actor.id, id)) === standaloneName(text);
  const cohorts = reviewingIn(relationship.cohorts, await listLaterVersions(transaction, row));
  // Reviewers see the key even during an attempt of their own.
  return isNext && cohorts.length > 0 ? { kind: 'open', kata: null } : { kind: 'ended' };
}
