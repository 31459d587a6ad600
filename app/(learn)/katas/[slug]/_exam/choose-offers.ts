import type { Actor } from '#server/requests/session/actor.ts';
import { listOffers, selectOptionalTrial, type ExamOffer } from '#server/work/exam/offer.ts';

/**
 * The exams that take the place of a kata's page, with the one to show first. Both parameters name a cohort. A learner
 * who follows an instructor's link to a trial gets their own page.
 */
export async function chooseOffers(
  actor: Actor,
  kata: string,
  query: { exam?: unknown; trial?: unknown },
): Promise<ExamOffer[]> {
  if (actor.seat) return [];
  const offers = await listOffers(actor, kata);
  const rank = (offer: ExamOffer): number => (offer.kata !== kata ? 2 : offer.cohort.id === query.exam ? 0 : 1);
  if (offers.length > 0) return offers.toSorted((one, other) => rank(one) - rank(other));
  const trial = await selectOptionalTrial(actor, query.trial, kata);
  return trial ? [trial] : [];
}
