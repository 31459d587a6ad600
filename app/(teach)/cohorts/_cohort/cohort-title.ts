import type { Metadata } from 'next';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';

export interface CohortPageProps {
  params: Promise<{ id: string }>;
}

/** Titles a page about a cohort, as in "Course · Autumn class". Only those who manage the cohort get its name. */
export const cohortTitle =
  (page?: string) =>
  async ({ params }: CohortPageProps): Promise<Metadata> => {
    const cohort = await selectManagedCohort(await requireActor(), (await params).id);
    return cohort ? titled(page, cohort.name) : notFoundTitle;
  };
