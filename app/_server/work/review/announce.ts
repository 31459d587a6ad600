/** Makes an instructor's reviews known, in the same number of statements for one as for many. */
import { keepChanges } from '#domain/change/keep-change.ts';
import { queueReviewNotices } from '#domain/mail/outbox.ts';
import { tellAll } from '#domain/queue.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Logs each review in every cohort whose points it decides, mails the writers and tells their open pages. */
export async function announceReviews(
  transaction: Prisma.TransactionClient,
  actor: Actor,
  outcome: 'accepted' | 'returned',
  texts: readonly { id: string; kata: string; accountId: string; cohortIds: readonly string[] }[],
): Promise<void> {
  const ids = texts.map(({ id }) => id);
  await keepChanges(
    transaction,
    texts.flatMap(({ id, kata, accountId, cohortIds }) =>
      cohortIds.map((cohort) => ({
        kind: 'text-reviewed' as const,
        detail: { kata, writing: id, outcome },
        by: actor.id,
        about: accountId,
        cohort,
      })),
    ),
  );
  await queueReviewNotices(transaction, actor.id, ids);
  await tellAll(
    transaction,
    ids.map((id) => ({ kind: 'writing', id })),
  );
}
