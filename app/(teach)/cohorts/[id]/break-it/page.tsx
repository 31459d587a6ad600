/** Who in a cohort has won which levels of Break it, and the way to play one in class. */
import { notFound } from 'next/navigation';
import { selectManagedCohort } from '#server/cohorts/cohort/managed.ts';
import { selectCohortWins } from '#server/work/level/cohort-wins.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { KeepFresh } from '#ui/browser/keep-fresh.tsx';
import { cohortTitle, type CohortPageProps } from '../../_cohort/cohort-title.ts';
import { Subpage } from '../../_cohort/subpage.tsx';
import { ByLearner, ByLevel } from './win-tables.tsx';

export const generateMetadata = cohortTitle('Levels won');

export default async function CohortWinsPage({ params }: CohortPageProps) {
  const actor = await requireTeacher();
  const cohort = await selectManagedCohort(actor, (await params).id);
  if (cohort === null) notFound();
  const wins = await selectCohortWins(actor, cohort);
  return (
    <Subpage actor={actor} cohort={cohort} title="Levels won">
      <KeepFresh />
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
    </Subpage>
  );
}
