/** Who in a cohort has won which levels of Break it, and the way to play one in class. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { visibleText } from '../../../../../content/words/visible-text.ts';
import { selectManagedCohort } from '../../../../_server/cohort/managed.ts';
import { selectCohortWins } from '../../../../_server/level/cohort-wins.ts';
import { requireTeacher } from '../../../../_server/review/teaching.ts';
import { KeepFresh } from '../../../../_ui/attempt/keep-fresh.tsx';
import { Link } from '../../../../_ui/link.tsx';
import { TopBar } from '../../../../_ui/shell/top-bar.tsx';
import { cohortTitle } from '../../_cohort/cohort-title.ts';
import { ByLearner, ByLevel } from './win-tables.tsx';

export async function generateMetadata({ params }: { params: Promise<{ id: string }> }): Promise<Metadata> {
  return cohortTitle((await params).id, 'Levels won');
}

export default async function CohortWinsPage({ params }: { params: Promise<{ id: string }> }) {
  const actor = await requireTeacher();
  const cohort = await selectManagedCohort(actor, (await params).id);
  if (cohort === null) notFound();
  const wins = await selectCohortWins(actor, cohort);
  return (
    <>
      <TopBar person={actor} />
      <KeepFresh />
      <main id="main" tabIndex={-1} className="page outline-none">
        <p className="text-13">
          <Link href={`/cohorts/${cohort.id}`}>
            <bdi>{visibleText(cohort.name)}</bdi>
          </Link>
        </p>
        <h1 className="mt-1">Levels won</h1>
        <p className="mt-1 max-w-[68ch] text-ink-2">
          In Break it, learners who have passed a kata play the network against programs with one bug each. To play a
          level together, open it and choose Show in class. Its program is nearly a solution.
        </p>
        <div className="mt-6 grid grid-cols-[minmax(0,2fr)_minmax(0,1fr)] items-start gap-x-16 gap-y-8 max-wide:grid-cols-1">
          <div className="grid gap-8">
            {wins.katas.map((kata) => (
              <ByLevel key={kata.kata} {...kata} sharing={wins.sharing} />
            ))}
          </div>
          <ByLearner {...wins} cohort={cohort} />
        </div>
      </main>
    </>
  );
}
