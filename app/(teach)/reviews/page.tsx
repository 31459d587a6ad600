/** Leads to the oldest free text that matches the filter, or says that there is none. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { takeNextText, type QueueFilter } from '#domain/work/writing/queue.ts';
import { asViewer } from '#server/readers.ts';
import { parseQueueFilter, reviewAddress, type Query } from '#server/work/review/queue-filter.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { countOf, filterMenus, type QueueFacts } from './_queue/filter-menus.ts';
import { Choices } from './_queue/filter.tsx';
import { NothingWaits } from './_queue/nothing-waits.tsx';
import { selectQueueFacts } from './_queue/select-queue-facts.ts';
import './reviews.css';

export const metadata: Metadata = { title: 'Reviews' };

export default async function ReviewsPage({ searchParams }: { searchParams: Promise<Query> }) {
  const actor = await requireTeacher();
  const filter = parseQueueFilter(await searchParams) ?? notFound();
  const next = await takeNextText(asViewer(actor), filter);
  if (next.kind === 'free') redirect(reviewAddress(next.id, filter));
  const facts = await selectQueueFacts(actor);
  const { wider, title, advice } = whatIsLeft(facts, filter);
  const rest = filterMenus(facts, wider).at(-1)!.choices;
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        {next.kind === 'all-held' ? (
          <NothingWaits title="Your colleagues have the rest">
            <p className="mt-1 mb-4 text-ink-2">Each text that still waits here is open on a colleague’s screen.</p>
            <Link href={reviewAddress(next.id, filter)} className={buttonClass()}>
              Open one anyway
            </Link>
          </NothingWaits>
        ) : facts.tallies.length === 0 ? (
          <NothingWaits title="Nothing to review">
            <p className="mt-1 mb-4 text-ink-2">
              Written work from your cohorts appears here when it’s submitted, oldest first.
            </p>
            <Link href="/cohorts" className={buttonClass({ look: 'primary' })}>
              Go to cohorts
            </Link>
          </NothingWaits>
        ) : (
          <NothingWaits title={title}>
            <p className="mt-1 mb-4 text-ink-2">{advice}</p>
            <div className="rounded-2 border border-line bg-panel py-2">
              <Choices choices={rest.map((choice) => ({ ...choice, chosen: false }))} />
            </div>
          </NothingWaits>
        )}
      </main>
    </>
  );
}

/** Widens a filter without texts until it has some. */
function whatIsLeft({ tallies }: QueueFacts, { cohort, section }: QueueFilter) {
  const advice = 'Other texts are still waiting.';
  if (countOf(tallies, { cohort, section }) > 0)
    return { wider: { cohort, section }, title: 'Nothing of this kind is left', advice };
  if (countOf(tallies, { cohort }) > 0)
    return { wider: { cohort }, title: 'Nothing to review in this section', advice };
  return {
    wider: {},
    title: 'Nothing to review in this cohort',
    advice: 'Texts from your other cohorts are still waiting.',
  };
}
