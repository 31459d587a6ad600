/** A cohort's change log, for its managers. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { ChangeList } from '#app/(teach)/_changes/change-list.tsx';
import { selectOptionalCohortChanges } from '#server/cohorts/change/queries.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { cohortTitle } from '../../_cohort/cohort-title.ts';
import { Subpage } from '../../_cohort/subpage.tsx';

interface CohortChangesPageProps {
  params: Promise<{ id: string }>;
  searchParams: Promise<{ after?: string }>;
}

export async function generateMetadata({ params }: CohortChangesPageProps): Promise<Metadata> {
  return cohortTitle((await params).id, 'Changes');
}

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
