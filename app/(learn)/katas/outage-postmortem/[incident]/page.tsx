/** One incident: its facts and, once an attempt is open, the six questions. */
import { canRise } from '#app/(learn)/_course/open-points.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { listSeenKeys } from '#domain/work/writing/seen-keys.ts';
import { database } from '#server/database.ts';
import { listOwnGrades, selectNextStep } from '#server/work/standing/progress.ts';
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { selectExtraMinutes } from '#server/cohorts/extra-time/extra-time.ts';
import {
  listWithoutPoints,
  mayAnalyse,
  selectOptionalShown,
  type ShownIncident,
} from '#server/cohorts/incident/for-learner.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listAttempts } from '#domain/work/history/attempts.ts';
import { startClock } from '#domain/work/attempt/clock.ts';
import { isStored } from '#server/work/publication/queries.ts';
import { selectFeedback } from '#server/work/writing/keys.ts';
import { analysisOf } from '#ui/prose/analysis/analysis-draft.ts';
import { incidentName, incidentTitle } from '#ui/prose/incident-name.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { asksAbout, readAsked } from '../../[slug]/_workbench/props/asked.ts';
import { pageAttemptOf, workOf } from '../../[slug]/_workbench/props/page-attempt-of.ts';
import { KataLine } from '../../_prompt/kata-line.tsx';
import { renderSections } from '#ui/kata-text/markdown.tsx';
import { promptParts } from '#ui/kata-text/prompt.tsx';
import { countsAlready, howFar } from '../_choose/how-far.ts';
import { PersonalReport } from '../_choose/personal-report.tsx';
import { Opening } from '../_worked/opening.tsx';
import { AnalysisDesk } from './_write/analysis-desk.tsx';
import { IncidentFacts, IncidentSources, OwnIncidentReport } from './_write/incident-facts.tsx';
import { listWritings } from '#domain/work/writing/versions.ts';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { asViewer } from '#server/readers.ts';
import { selectStartConditions } from '#server/cohorts/assignment/start-conditions.ts';

const slug = 'outage-postmortem';
/** Across all incidents. No learner makes this many. */
const attemptsMax = 200;

interface AnalysisPageProps {
  params: Promise<{ incident: string }>;
  searchParams: Promise<Record<string, string | string[] | undefined>>;
}

export async function generateMetadata({ params }: AnalysisPageProps): Promise<Metadata> {
  const [{ incident }, actor] = await Promise.all([params, requireActor()]);
  if ((await selectOptionalShown(actor, incident)) === null) return notFoundTitle;
  // Several reports have titles that begin alike.
  return titled(incidentName(incident, await selectIncidentTitles(actor)));
}

export default async function AnalysisPage({ params, searchParams }: AnalysisPageProps) {
  const [{ incident }, query, actor] = await Promise.all([params, searchParams, requireActor()]);
  const kata = publicKatas.find(slug);
  const shown = await selectOptionalShown(actor, incident);
  if (!kata || shown === null) notFound();
  const [material, attempt, attempts, writings, extraMinutes, { lock }, stored, titles, withoutPoints, grades] =
    await Promise.all([
      readMaterial(database(), kata),
      selectOpenAttempt(asViewer(actor), slug),
      listAttempts(asViewer(actor), { kata: slug, limit: attemptsMax }),
      listWritings(asViewer(actor), { kind: 'analysis' }),
      selectExtraMinutes(actor, kata),
      selectStartConditions(actor, kata),
      isStored(actor, incident),
      selectIncidentTitles(actor),
      listWithoutPoints(actor, incident),
      listOwnGrades(actor, slug),
    ]);
  const here = attempt?.incident === incident ? attempt : null;
  const elsewhere = attempt !== null && here === null && attempt.state.kind === 'open' ? attempt : null;
  const attemptsHere = attempts.filter(({ state, incident: of }) => of === incident && state.kind === 'ended');
  const [last] = attemptsHere;
  const step = last && attempt?.state.kind !== 'open' ? await selectNextStep(actor) : null;
  const open = here && { id: here.id, analysis: analysisOf(here.work.prose, incident) };
  const [cohorts, feedback, seen] = await Promise.all([
    listOwnCohorts(actor.id),
    selectFeedback(actor, { kata: slug, incident }, open),
    listSeenKeys(asViewer(actor)),
  ]);
  const pageAttempt = here && pageAttemptOf(kata, await startClock(asViewer(actor), here));
  const about = here?.state.kind === 'open' && asksAbout(query, pageAttempt);
  const starting = mayAnalyse(shown);
  // A repeater's analyses from before the opening earn nothing, so the same incident is worth doing again.
  const sinceMs = Math.max(...grades.map(({ clock, opens }) => (clock === 'needless' ? 0 : (opens?.atMs ?? 0))));
  const recent = writings.filter(({ createdAt }) => createdAt.getTime() >= sinceMs);
  const texts = material.textsIn('typescript');
  return (
    <AnalysisDesk
      account={actor.id}
      person={{ name: actor.name, email: actor.email, operator: actor.operator }}
      kata={kata}
      kataLine={<KataLine kata={kata} linked />}
      incident={{ slug: incident, title: incidentTitle(incident, titles) }}
      closed={starting.kind === 'denied' ? starting.message : null}
      withoutPoints={withoutPoints}
      practiceEarns={grades.some(
        (one) => one.untimed && !withoutPoints.includes(one.cohortId) && one.phase === 'open' && canRise(one),
      )}
      grades={grades}
      titles={titles}
      attempt={pageAttempt}
      about={about}
      asked={readAsked(query, kata.languages).mode}
      inCohort={cohorts.length > 0}
      feedback={feedback}
      sawKey={seen.includes(incident)}
      isBeginner={seen.length === 0}
      work={workOf(kata, here?.work ?? { language: null, sources: {}, prose: null })}
      elsewhere={elsewhere && { incident: elsewhere.incident, mode: elsewhere.mode }}
      attempts={attemptsHere}
      latest={attempts[0]}
      extraMinutes={extraMinutes}
      lock={lock}
      submitted={writings.find(({ attemptId }) => attemptId === (here ?? last)?.id) ?? null}
      step={step?.kind === 'begin' && step.kata === slug ? null : step}
      countsAlready={countsAlready(howFar(incident, recent, null))}
      opening={<Opening folded />}
      stored={stored}
      facts={<Facts shown={shown} editable={about || here?.state.kind !== 'open'} />}
      sources={shown.kind === 'published' && <IncidentSources incident={shown.incident} />}
      prompt={promptParts(texts.prompt, texts)}
      hints={renderSections(texts.hints, texts)}
    />
  );
}

function Facts({ shown, editable }: { shown: ShownIncident; editable: boolean }) {
  if (shown.kind === 'published') return <IncidentFacts incident={shown.incident} />;
  if (shown.kind === 'personal') return <PersonalReport incident={shown.incident} editable={editable} />;
  return <OwnIncidentReport report={shown.kind === 'own' ? shown.report : null} />;
}
