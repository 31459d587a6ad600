/** Progress: the completion standard, the learner's records, and what to repeat. */
import type { Metadata } from 'next';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listOwnRecords } from '#server/summaries/record/records.ts';
import { selectProgress } from '#server/work/standing/progress.ts';
import { Link } from '#ui/controls/link.tsx';
import { FluentSection } from './_standing/fluent-section.tsx';
import { RecordsSection } from './_standing/records-section.tsx';
import { RepeatsSection } from './_standing/repeats-section.tsx';
import { StandardSection } from './_standing/standard-section.tsx';
import './_standing/progress.css';

export const metadata: Metadata = { title: 'Progress' };

export default async function StandingPage() {
  const actor = await requireActor();
  const [progress, titles, records] = await Promise.all([
    selectProgress(actor),
    selectIncidentTitles(actor),
    listOwnRecords(actor),
  ]);
  return (
    <main id="main" tabIndex={-1} className="page outline-none">
      <h1>Progress</h1>
      <p className="mt-1 text-ink-2">
        Solve a kata at your own pace, then within its time limit, then without the instructions.{' '}
        <Link href="/attempts">History</Link> keeps all your work.
      </p>
      <div className="progress-columns">
        <StandardSection progress={progress} titles={titles} />
        <RecordsSection progress={progress} records={records} />
        <div className="grid gap-8">
          <RepeatsSection progress={progress} />
          <FluentSection progress={progress} />
        </div>
      </div>
    </main>
  );
}
