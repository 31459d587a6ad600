import type { Metadata } from 'next';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';

/**
 * The title of a page about a cohort, such as "Course · Autumn class". Only those who manage the cohort get its name.
 */
export async function cohortTitle(id: string, page?: string): Promise<Metadata> {
  const cohort = await selectManagedCohort(await requireActor(), id);
  return cohort ? titled(page, cohort.name) : notFoundTitle;
}
