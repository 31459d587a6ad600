/** A former learner on the earlier terms has no page in a cohort, but their exams still have theirs. */
import { satFor } from '#server/cohorts/cohort/kept-work.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { isUuid } from '#server/uuid.ts';

/** The id of the learner's latest exam. Null if they sat none, or the actor does not manage the cohort. */
export async function selectOptionalLastExam(
  actor: Actor,
  cohortId: string,
  accountId: string,
): Promise<string | null> {
  if (!isUuid(cohortId) || !isUuid(accountId)) return null;
  const found = await database().attempt.findFirst({
    where: { accountId, examCohortId: cohortId, ...satFor(actor) },
    orderBy: { startedAt: 'desc' },
    select: { assignment: true },
  });
  return found?.assignment ?? null;
}
