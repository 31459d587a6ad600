/** A cohort's change log, for its managers. */
import { notFound } from 'next/navigation';
import { ChangeList } from '#app/(teach)/_changes/change-list.tsx';
import { selectOptionalCohortChanges } from '#server/cohorts/change/queries.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { cohortTitle, type CohortPageProps } from '../../_cohort/cohort-title.ts';
import { Subpage } from '../../_cohort/subpage.tsx';

interface CohortChangesPageProps extends CohortPageProps {
  searchParams: Promise<{ after?: string }>;
}

export const generateMetadata = cohortTitle('Changes');

export default async function CohortChangesPage({ params, searchParams }: CohortChangesPageProps) {
  const actor = await requireTeacher();
  const { id } = await params;
  const { after } = await searchParams;
  const found = await selectOptionalCohortChanges(actor, id, after);
  if (found === null) notFound();
  return (
    <Subpage actor={actor} cohort={{ id, name: found.cohort.name }} title="Changes">
      <p className="mt-1 text-ink-2">Who changed what in this cohort, newest first.</p>
      <ChangeList {...found.page} path={`/cohorts/${id}/changes`} withCohort={false} />
    </Subpage>
  );
}
