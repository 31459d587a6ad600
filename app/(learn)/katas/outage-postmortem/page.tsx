/** The fourth kata's front page: the outages to choose from, and the requirements for an analysis. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { findKata } from '../../../../content/catalogue.ts';
import { incidents } from '../../../../content/katas/outage-postmortem/incidents/incidents.ts';
import { readKataTexts } from '../../../../content/kata-files/read-kata.ts';
import { requireActor } from '../../../_server/account/session.ts';
import { selectOpenAttempt } from '../../../_server/attempt/queries.ts';
import { selectReportLengths } from '../../../_server/publication/queries.ts';
import { listWritings } from '../../../_server/review/queries.ts';
import { Link } from '../../../_ui/link.tsx';
import { dayOf } from '../../../_ui/prose/incident-name.ts';
import { TopBar } from '../../../_ui/shell/top-bar.tsx';
import { Prompt } from '../[slug]/prompt.tsx';
import { howFar } from './_choose/how-far.ts';
import { IncidentList } from './_choose/incident-list.tsx';
import { incidentRow } from './_choose/incident-rows.ts';
import { OpenAnalysis } from './_choose/open-analysis.tsx';

const slug = 'outage-postmortem';
/** The catalogue lists this many well-known incidents first. */
const wellKnown = 8;
/** Each report tells one story from start to end, and the two are enough for the requirement. */
const forBeginners = ['aws-s3-2017-02-28', 'github-2018-10-21'];

export const metadata: Metadata = { title: findKata(slug)?.title };

export default async function ChoosePage() {
  const kata = findKata(slug);
  if (kata?.status !== 'open') notFound();
  const actor = await requireActor();
  const [{ prompt }, attempt, writings, lengths] = await Promise.all([
    readKataTexts(slug),
    selectOpenAttempt(actor, slug),
    listWritings(actor, { kind: 'analysis' }),
    selectReportLengths(),
  ]);
  const open = attempt?.state.kind === 'open' ? attempt : null;
  const rows = incidents.map((incident) =>
    incidentRow(
      incident,
      dayOf(incident),
      howFar(incident.slug, writings, open?.incident ?? null),
      lengths.get(incident.slug) ?? null,
    ),
  );
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page choose outline-none">
        <div className="min-w-0">
          <h1>{kata.title}</h1>
          <p className="mt-1 max-w-[68ch] text-ink-2">
            {kata.summary} Choose an incident. A timed attempt gives you {kata.limitMinutes} minutes to read and write.
            Two accepted analyses of different incidents count towards requirement 4, and a{' '}
            <Link href={`/explanations/${slug}`}>one-sentence explanation</Link> counts towards requirement&nbsp;5.
          </p>
          {open && <OpenAnalysis attempt={open} />}
          <IncidentList
            groups={[
              { title: 'Start here', rows: rows.filter((row) => forBeginners.includes(row.slug)) },
              { title: 'Well known', rows: rows.slice(0, wellKnown).filter((row) => !forBeginners.includes(row.slug)) },
              { title: 'Lesser known', rows: rows.slice(wellKnown) },
            ]}
          />
        </div>
        <aside className="min-w-0" aria-label="Task">
          <Prompt text={prompt} />
        </aside>
      </main>
    </>
  );
}
