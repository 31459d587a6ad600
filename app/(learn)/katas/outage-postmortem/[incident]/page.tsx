/** One incident: its facts and, once an attempt is open, the six questions. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { findKata } from '../../../../../content/catalogue.ts';
import { findIncident } from '../../../../../content/katas/outage-postmortem/incidents/incidents.ts';
import { requireActor } from '../../../../_server/account/session.ts';
import { listAttempts } from '../../../../_server/attempt/history.ts';
import { selectOpenAttempt } from '../../../../_server/attempt/queries.ts';
import { selectExtraMinutes } from '../../../../_server/extra-time/queries.ts';
import { isStored } from '../../../../_server/publication/queries.ts';
import { listWritings } from '../../../../_server/review/queries.ts';
import { selectNextStep } from '../../../../_server/standing/progress.ts';
import { readKataTexts } from '../../../../../content/kata-files/read-kata.ts';
import { incidentName } from '../../../../_ui/prose/incident-name.ts';
import { Markdown } from '../../[slug]/markdown.tsx';
import { pageAttemptOf, workOf } from '../../[slug]/page-attempt-of.ts';
import { promptParts } from '../../[slug]/prompt.tsx';
import { countsAlready, howFar } from '../_choose/how-far.ts';
import { AnalysisDesk } from './_write/analysis-desk.tsx';
import { IncidentFacts, IncidentSources } from './_write/incident-facts.tsx';

const slug = 'outage-postmortem';
/** Across all incidents. No learner makes this many. */
const attemptsMax = 200;

interface AnalysisPageProps {
  params: Promise<{ incident: string }>;
}

export async function generateMetadata({ params }: AnalysisPageProps): Promise<Metadata> {
  const incident = findIncident((await params).incident);
  // Several reports have titles that begin alike.
  return { title: incident && incidentName(incident.slug) };
}

export default async function AnalysisPage({ params }: AnalysisPageProps) {
  const [kata, incident] = [findKata(slug), findIncident((await params).incident)];
  if (kata?.status !== 'open' || incident === undefined) notFound();
  const actor = await requireActor();
  const [texts, attempt, attempts, writings, extraMinutes, stored] = await Promise.all([
    readKataTexts(slug),
    selectOpenAttempt(actor, slug),
    listAttempts(actor, { kata: slug, limit: attemptsMax }),
    listWritings(actor, { kind: 'analysis' }),
    selectExtraMinutes(actor, kata),
    isStored(incident.slug),
  ]);
  const here = attempt?.incident === incident.slug ? attempt : null;
  const elsewhere = attempt !== null && here === null && attempt.state.kind === 'open' ? attempt : null;
  const attemptsHere = attempts.filter(({ state, incident: of }) => of === incident.slug && state.kind === 'ended');
  const [last] = attemptsHere;
  const step = last && attempt?.state.kind !== 'open' ? await selectNextStep(actor) : null;
  return (
    <AnalysisDesk
      account={actor.id}
      person={{ name: actor.name, email: actor.email, operator: actor.operator }}
      kata={kata}
      incident={{ slug: incident.slug, title: incident.title, publisher: incident.publisher }}
      attempt={here && pageAttemptOf(kata, here)}
      work={workOf(kata, here?.work ?? { language: null, sources: {}, prose: null })}
      elsewhere={elsewhere && { incident: elsewhere.incident, mode: elsewhere.mode, number: elsewhere.number }}
      attempts={attemptsHere}
      latest={attempts[0]}
      extraMinutes={extraMinutes}
      handedIn={writings.find(({ attemptId }) => attemptId === (here ?? last)?.id) ?? null}
      step={step?.kind === 'begin' && step.kata === slug ? null : step}
      countsAlready={countsAlready(howFar(incident.slug, writings, null))}
      stored={stored}
      facts={<IncidentFacts incident={incident} />}
      sources={<IncidentSources incident={incident} />}
      prompt={promptParts(texts.prompt)}
      hints={texts.hints.map((hint, index) => (
        <Markdown key={index} text={hint} />
      ))}
    />
  );
}
