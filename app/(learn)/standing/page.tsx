/** Progress: how far the learner has taken each kata, and beside that the standard's requirements. */
import type { Metadata } from 'next';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { KataRows } from './_standing/kata-rows.tsx';
import { StandardSide } from './_standing/standard-side.tsx';

export const metadata: Metadata = { title: 'Progress' };

export default async function StandingPage() {
  const actor = await requireActor();
  const [progress, titles] = await Promise.all([selectProgress(actor), selectIncidentTitles(actor)]);
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <h1>Progress</h1>
      <p className="mt-1 text-ink-2">
        Solve a kata at your own pace, then within its time limit, then without the instructions.{' '}
        <Link href="/attempts">History</Link> keeps all your work.
      </p>
      <div className="beside-standard mt-4 [--standard:24rem]">
        <KataRows progress={progress} />
        <StandardSide standing={progress.standing} titles={titles} />
      </div>
    </main>
  );
}
