/** Everything that operators and instructors changed, for operators. */
import type { Metadata } from 'next';
import { listChanges } from '#server/cohorts/change/queries.ts';
import { requireOperator } from '#server/requests/session/session.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { ChangeList } from '../_changes/change-list.tsx';

interface ChangesPageProps {
  searchParams: Promise<{ after?: string }>;
}

export const metadata: Metadata = { title: 'Changes' };

export default async function ChangesPage({ searchParams }: ChangesPageProps) {
  const actor = await requireOperator();
  const page = await listChanges(actor, (await searchParams).after);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <h1>Changes</h1>
        <p className="mt-1 text-ink-2">Changes made by operators and instructors, newest first.</p>
        <ChangeList {...page} path="/changes" withCohort />
      </main>
    </>
  );
}
