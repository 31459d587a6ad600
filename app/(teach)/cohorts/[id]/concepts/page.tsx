/** The concepts that a cohort misses in the spotting drill, and what it mistakes them for. */
import { notFound } from 'next/navigation';
import { listSharing, selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { listMissedConcepts } from '#server/summaries/board/concepts.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { EmptyRing } from '#ui/signs/empty-ring.tsx';
import { MissedTable } from '#ui/spotting/missed-table.tsx';
import { cohortTitle, type CohortPageProps } from '../../_cohort/cohort-title.ts';
import { Subpage } from '../../_cohort/subpage.tsx';

export const generateMetadata = cohortTitle('Concepts missed');

export default async function CohortConceptsPage({ params }: CohortPageProps) {
  const actor = await requireTeacher();
  const cohort = await selectManagedCohort(actor, (await params).id);
  if (cohort === null) notFound();
  const missed = await listMissedConcepts(await listSharing(cohort));
  return (
    <Subpage actor={actor} cohort={cohort} title="Concepts missed">
      <p className="mt-1 max-w-[68ch] text-ink-2">
        Results from the spotting drill, where learners read a short outage story and name the concept behind it.
      </p>
      {missed.length === 0 ? (
        <p className="mt-8 flex items-center gap-4 text-ink-2">
          <EmptyRing size={48} />
          {cohort.archived
            ? 'This cohort is archived. Restore it to see learners’ work.'
            : 'No answers yet from learners who share their work.'}
        </p>
      ) : (
        <div className="mt-5 max-w-[60rem]">
          <MissedTable missed={missed} />
        </div>
      )}
    </Subpage>
  );
}
