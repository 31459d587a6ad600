/** Leads to the oldest text that matches the filter, or says that there is none. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { filterOf, reviewAddress, type Query } from '#server/review/queue-filter.ts';
import { requireTeacher } from '#server/review/teaching.ts';
import { listWaiting } from '#server/review/waiting.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { countOf, filterMenus } from './_queue/filter-menus.ts';
import { Choices } from './_queue/filter.tsx';
import { NothingWaits } from './_queue/nothing-waits.tsx';
import { selectQueueFacts } from './_queue/select-queue-facts.ts';
import './reviews.css';

export const metadata: Metadata = { title: 'Reviews' };

export default async function ReviewsPage({ searchParams }: { searchParams: Promise<Query> }) {
  const actor = await requireTeacher();
  const filter = filterOf(await searchParams) ?? notFound();
  const [oldest] = await listWaiting(actor, filter, { take: 1 });
  if (oldest) redirect(reviewAddress(oldest.id, filter));
  const facts = await selectQueueFacts(actor);
  const inCohort = { cohort: filter.cohort };
  const cohortHasMore = countOf(facts.tallies, inCohort) > 0;
  const rest = filterMenus(facts, cohortHasMore ? inCohort : {}).at(-1)!.choices;
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        {facts.tallies.length === 0 ? (
          <NothingWaits title="Nothing to review">
            <p className="mt-1 mb-4 text-ink-2">
              Written work from your cohorts appears here when it’s submitted, oldest first.
            </p>
            <Link href="/cohorts" className={buttonClass({ look: 'primary' })}>
              Go to cohorts
            </Link>
          </NothingWaits>
        ) : (
          <NothingWaits title={cohortHasMore ? 'Nothing of this kind is left' : 'Nothing to review in this cohort'}>
            <p className="mt-1 mb-4 text-ink-2">
              {cohortHasMore ? 'Other texts are still waiting.' : 'Texts from your other cohorts are still waiting.'}
            </p>
            <div className="rounded-2 border border-line bg-panel py-2">
              <Choices choices={rest.map((choice) => ({ ...choice, chosen: false }))} />
            </div>
          </NothingWaits>
        )}
      </main>
    </>
  );
}
