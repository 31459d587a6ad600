/** The fourth kata's front page: why it exists, the outages to choose from, and the task. */
import { listStakes } from '#server/standing/stakes.ts';
import { Stakes } from '#app/(learn)/_course/stakes.tsx';
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { catalogue, findKata } from '#content/catalogue.ts';
import { numberOf } from '#content/kata-definition/variants.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { selectOpenAttempt } from '#server/attempt/queries.ts';
import { listOffers } from '#server/incident/for-learner.ts';
import { selectIncidentTitles } from '#server/incident/titles.ts';
import { selectReportLengths } from '#server/publication/queries.ts';
import { requireActor } from '#server/session/session.ts';
import { listWritings } from '#server/writing/queries.ts';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { ConceptsFold } from '#ui/prose/concept-list.tsx';
import { dayOf, incidentName } from '#ui/prose/incident-name.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { promptParts } from '../_prompt/prompt.tsx';
import { howFar } from './_choose/how-far.ts';
import { incidentGroups } from './_choose/incident-groups.ts';
import { IncidentList } from './_choose/incident-list.tsx';
import { incidentRow, ownRow } from './_choose/incident-rows.ts';
import { OpenAnalysis } from './_choose/open-analysis.tsx';
import { Opening } from './_worked/opening.tsx';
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
  const task = promptParts(prompt);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page outline-none">
        <p className="text-13 text-ink-3">
          Kata {numberOf(kata, catalogue)} · {kata.title}
        </p>
        <h1 className="mt-1">{task.title}</h1>
        <Stakes stakes={stakes} />
        <Opening folded={open !== null || writings.some(({ state }) => state.kind === 'accepted')} />
        <div className="choose mt-8">
          <div className="min-w-0">
            {open && <OpenAnalysis attempt={open} titles={titles} />}
            <IncidentList groups={incidentGroups(rows, cohorts)} />
          </div>
          <aside id="task" className="min-w-0" aria-label="Task">
            <PromptView parts={task}>
              <ConceptsFold />
            </PromptView>
          </aside>
        </div>
      </main>
    </>
  );
}
