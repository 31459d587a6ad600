/** Reads a page of explanations with their other versions, in a fixed number of statements. */
import { standaloneName } from '#contract/attempt/draft.ts';
import { detailsOf, withReviews, writingState } from '#domain/work/writing/state.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { reviewAfter } from '../writing/judgement.ts';
import { cohortsOf, idsOf, readWritersCohorts, reviewingIn } from '../writing/text-cohorts.ts';

export type Explanation = Awaited<ReturnType<typeof readExplanations>>[number];

/** In the order of `ids`, without those that name no explanation. It checks no access: its callers do. */
export async function readExplanations(from: Prisma.TransactionClient, actor: Actor, ids: readonly string[]) {
  const wanted = { id: { in: [...ids] }, kind: 'explanation' as const };
  const subjects = await from.writing.findMany({ where: wanted, select: { accountId: true, kata: true } });
  const rows = await from.writing.findMany({
    where: { kind: 'explanation', OR: subjects },
    orderBy: [{ createdAt: 'asc' }, { id: 'asc' }],
    include: { ...withReviews, account: { select: { name: true } } },
  });
  const drafts = await from.standaloneDraft.findMany({ where: { accountId: actor.id }, select: { text: true } });
  const writers = subjects.map(({ accountId }) => accountId);
  const taught = (await readWritersCohorts(from, actor.id, writers)).filter((cohort) => cohort.taught);
  return ids.flatMap((id) => {
    const row = rows.find((each) => each.id === id);
    if (row === undefined) return [];
    const versions = rows.filter(({ accountId, kata }) => accountId === row.accountId && kata === row.kata);
    const reviews = detailsOf(row);
    const lastOwnReview = row.reviews.findLast(({ reviewerId }) => reviewerId === actor.id);
    const unsent = standaloneName(reviewAfter(id, lastOwnReview ?? null));
    const cohorts = cohortsOf(row, taught);
    const later = versions.filter(({ createdAt }) => createdAt > row.createdAt);
    return {
      ...row,
      reviews,
      state: writingState(row.complete, reviews),
      earlierReviews: versions.slice(0, versions.indexOf(row)).flatMap(detailsOf),
      instructs: cohorts.length > 0,
      /** The cohorts whose points the actor's review would decide. */
      cohortIds: idsOf(reviewingIn(cohorts, later)),
      /** Of the versions that the actor may see. */
      newest: later.findLast((version) => cohortsOf(version, taught).length > 0)?.id ?? id,
      /** The actor has an unsent review of it. */
      begun: drafts.some(({ text }) => text === unsent),
    };
  });
}
