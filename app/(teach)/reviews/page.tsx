/** Leads to the oldest entry in the queue, or says that the queue is empty. */
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { listWaiting } from '../../_server/review/waiting.ts';
import { requireTeacher } from '../../_server/review/teaching.ts';
import { buttonClass } from '../../_ui/button.tsx';
import { EmptyRing } from '../../_ui/empty-ring.tsx';
import { Link } from '../../_ui/link.tsx';
import { TopBar } from '../../_ui/shell/top-bar.tsx';

export const metadata: Metadata = { title: 'Reviews' };

export default async function ReviewsPage() {
  const actor = await requireTeacher();
  const [oldest] = await listWaiting(actor);
  if (oldest) redirect(`/reviews/${oldest.id}`);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <div className="mx-auto mt-[12vh] flex max-w-[30rem] items-start gap-5">
          <EmptyRing />
          <div>
            <h1 className="text-20 tracking-normal">Nothing to review</h1>
            <p className="mt-1 mb-4 text-ink-2">
              Written work from your cohorts appears here when it’s submitted, oldest first.
            </p>
            <Link href="/cohorts" className={buttonClass({ look: 'primary' })}>
              Go to cohorts
            </Link>
          </div>
        </div>
      </main>
    </>
  );
}
