/** A short fingerprint of everything that a cohort's page and its exams' rooms show. They change only if it does. */
import { readPulse } from '#domain/work/summary/board.ts';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { asCohort } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** Null unless the actor manages the cohort. */
export async function selectOptionalPulse(actor: Actor, cohortId: string): Promise<string | null> {
  const cohort = await selectManagedCohort(actor, cohortId);
  if (cohort === null) return null;
  return cohort.archived ? 'archived' : readPulse(asCohort(cohortId));
}

/** The number of members, with which a pulse begins. */
export const membersIn = (pulse: string): number => Number.parseInt(pulse) || 0;
