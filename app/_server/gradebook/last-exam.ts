/** A former learner on the earlier terms has no page in a cohort, but their exams still have theirs. */
import { satFor } from '../cohort/kept-work.ts';
import { database } from '../database.ts';
import type { Actor } from '../session/actor.ts';
import { isUuid } from '../uuid.ts';

/** The kata of the learner's latest exam. Null if they sat none, or the actor does not manage the cohort. */
export async function selectOptionalLastExam(
  actor: Actor,
  cohortId: string,
  accountId: string,
): Promise<string | null> {
  if (!isUuid(cohortId) || !isUuid(accountId)) return null;
  const found = await database().attempt.findFirst({
    where: { accountId, examCohortId: cohortId, ...satFor(actor) },
    orderBy: { startedAt: 'desc' },
    select: { kata: true },
  });
  return found?.kata ?? null;
}
