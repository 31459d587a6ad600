/** The fourth kata's front page: the outages to choose from, and the requirements for an analysis. */
import { listStakes } from '#server/standing/stakes.ts';
import { Stakes } from '#app/(learn)/_course/stakes.tsx';
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { findKata } from '#content/catalogue.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { selectOpenAttempt } from '#server/attempt/queries.ts';
import { listOffers } from '#server/incident/for-learner.ts';
import { selectIncidentTitles } from '#server/incident/titles.ts';
import { selectReportLengths } from '#server/publication/queries.ts';
import { requireActor } from '#server/session/session.ts';
import { listWritings } from '#server/writing/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { dayOf, incidentName } from '#ui/prose/incident-name.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { Prompt } from '../_prompt/prompt.tsx';
import { howFar } from './_choose/how-far.ts';
import { incidentGroups } from './_choose/incident-groups.ts';
import { IncidentList } from './_choose/incident-list.tsx';
import { incidentRow, ownRow } from './_choose/incident-rows.ts';
import { OpenAnalysis } from './_choose/open-analysis.tsx';
import './_choose/choose.css';

const slug = 'outage-postmortem';

export const metadata: Metadata = { title: findKata(slug)?.title };

export default async function ChoosePage() {
  const kata = findKata(slug);
  if (kata?.status !== 'open') notFound();
  const actor = await requireActor();
  const [{ prompt }, attempt, writings, lengths, offers, titles, stakes] = await Promise.all([
    readKataTexts(slug),
    selectOpenAttempt(actor, slug),
    listWritings(actor, { kind: 'analysis' }),
    selectReportLengths(),
    listOffers(actor),
    selectIncidentTitles(actor),
    listStakes(actor, slug),
  ]);
  const open = attempt?.state.kind === 'open' ? attempt : null;
  const farOf = (incident: string) => howFar(incident, writings, open?.incident ?? null);
  const rows = incidents.map((incident) =>
    incidentRow(incident, dayOf(incident), farOf(incident.slug), lengths.get(incident.slug) ?? null),
  );
  const cohorts = offers.map(({ own, ...cohort }) => ({
    ...cohort,
    own: own
      .filter((one) => !one.withdrawn || farOf(one.slug).kind !== 'none')
      .map((one) => ownRow(one, incidentName(one.slug, titles), farOf(one.slug))),
  }));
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
          <Stakes stakes={stakes} />
          {open && <OpenAnalysis attempt={open} titles={titles} />}
          <IncidentList groups={incidentGroups(rows, cohorts)} />
        </div>
        <aside className="min-w-0" aria-label="Task">
          <Prompt text={prompt} />
        </aside>
      </main>
    </>
  );
}
