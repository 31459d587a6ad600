/** A cohort's change log, for its managers. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { ChangeList } from '#app/(teach)/_changes/change-list.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import { selectOptionalCohortChanges } from '#server/cohorts/change/queries.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { Link } from '#ui/controls/link.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { cohortTitle } from '../../_cohort/cohort-title.ts';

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
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <p className="mb-1 text-13">
          <Link href={`/cohorts/${id}`}>
            <bdi>{visibleText(found.cohort.name)}</bdi>
          </Link>
        </p>
        <h1>Changes</h1>
        <p className="mt-1 text-ink-2">Who changed what in this cohort, newest first.</p>
        <ChangeList {...found.page} path={`/cohorts/${id}/changes`} withCohort={false} />
      </main>
    </>
  );
}
