/** The concepts that a cohort misses in the spotting drill, and what it mistakes them for. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { visibleText } from '../../../../../content/words/visible-text.ts';
import { listMissedConcepts } from '../../../../_server/cohort/concepts.ts';
import { listSharing, selectManagedCohort } from '../../../../_server/cohort/managed.ts';
import { requireTeacher } from '../../../../_server/review/teaching.ts';
import { EmptyRing } from '../../../../_ui/empty-ring.tsx';
import { Link } from '../../../../_ui/link.tsx';
import { TopBar } from '../../../../_ui/shell/top-bar.tsx';
import { MissedTable } from '../../../../_ui/spotting/missed-table.tsx';
import { cohortTitle } from '../../_cohort/cohort-title.ts';

export async function generateMetadata({ params }: { params: Promise<{ id: string }> }): Promise<Metadata> {
  return cohortTitle((await params).id, 'Concepts missed');
}

export default async function CohortConceptsPage({ params }: { params: Promise<{ id: string }> }) {
  const actor = await requireTeacher();
  const cohort = await selectManagedCohort(actor, (await params).id);
  if (cohort === null) notFound();
  const missed = await listMissedConcepts(await listSharing(cohort));
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <p className="text-13">
          <Link href={`/cohorts/${cohort.id}`}>
            <bdi>{visibleText(cohort.name)}</bdi>
          </Link>
        </p>
        <h1 className="mt-1">Concepts missed</h1>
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
      </main>
    </>
  );
}
