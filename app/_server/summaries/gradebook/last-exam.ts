/** A former learner on the earlier terms has no page in a cohort, but their exams still have theirs. */
import { isUuid } from '#domain/uuid.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** The id of the learner's latest exam. Null if they sat none, or the actor does not manage the cohort. */
export async function selectOptionalLastExam(
  actor: Actor,
  cohortId: string,
  accountId: string,
): Promise<string | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null || cohort.archived || !isUuid(accountId)) return null;
  const found = await database().attempt.findFirst({
    where: { accountId, examCohortId: cohortId, sitting: { not: null } },
    orderBy: { startedAt: 'desc' },
    select: { assignment: true },
  });
  return found?.assignment ?? null;
}
