/** Lists a cohort's open attempts so that instructors can grant extra time. */
import { cache } from 'react';
import { listOpenAttempts, type AtWork } from '#domain/work/summary/board.ts';
import { selectOptionalCohort } from '#server/cohorts/cohort/queries.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Earliest deadline first. Empty if the actor does not manage the cohort or it is archived. Read once per page. */
export const listAtWork = cache(async (actor: Actor, cohortId: string): Promise<AtWork[]> => {
  const cohort = await selectOptionalCohort(actor, cohortId);
  return cohort === null || cohort.archived ? [] : listOpenAttempts(asCohort(cohortId));
});
