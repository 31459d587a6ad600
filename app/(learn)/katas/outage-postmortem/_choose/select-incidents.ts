/** Reads what one learner can choose from. */
import { windowOf } from '#content/course/window.ts';
import { incidents } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { personalSlug } from '#content/katas/outage-postmortem/own-incident.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { assignmentsOn, ownCourses, type OwnCourse } from '#domain/work/access/own-courses.ts';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { listSeenKeys } from '#domain/work/writing/seen-keys.ts';
import { listWritings } from '#domain/work/writing/versions.ts';
import { listOwnCohorts } from '#server/cohorts/cohort/own-memberships.ts';
import { listOffers } from '#server/cohorts/incident/for-learner.ts';
import { listPersonal } from '#server/cohorts/incident/personal.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectReportLengths } from '#server/work/publication/queries.ts';
import { dayOf, incidentName } from '#ui/prose/incident-name.ts';
import { howFar, type HowFar } from './how-far.ts';
import { incidentGroups } from './incident-groups.ts';
import { incidentRow, ownRow, personalRow } from './incident-rows.ts';
import type { IncidentsProps } from './incidents.tsx';

const kata = 'outage-postmortem';

export async function selectIncidents(actor: Actor): Promise<IncidentsProps & { isSolved: boolean }> {
  const [attempt, writings, lengths, offers, added, titles, cohorts, seen] = await Promise.all([
    selectOpenAttempt(asViewer(actor), kata),
    listWritings(asViewer(actor), { kind: 'analysis' }),
    selectReportLengths(),
    listOffers(actor),
    listPersonal(actor),
    selectIncidentTitles(actor),
    listOwnCohorts(actor.id),
    listSeenKeys(asViewer(actor)),
  ]);
  const open = attempt?.state.kind === 'open' && attempt.incident !== null ? attempt : null;
  const courses = ownCourses(cohorts);
  const openings = assignmentsOn(courses, kata).map(
    (one) => windowOf(one.assignment, one.course.enrolment).opensMs ?? 0,
  );
  const opensMs = openings.length > 0 ? Math.min(...openings) : 0;
  const farOf = (incident: string): HowFar => {
    const far = howFar(incident, writings, open?.incident ?? null, opensMs);
    return far.kind === 'none' && seen.includes(incident) ? { kind: 'seen' } : far;
  };
  const published = incidents.map((incident) =>
    incidentRow(incident, dayOf(incident), farOf(incident.slug), lengths.get(incident.slug) ?? null),
  );
  const offered = offers.map(({ own, ...cohort }) => ({
    ...cohort,
    own: own
      .filter((one) => !one.withdrawn || farOf(one.slug).kind !== 'none')
      .map((one) => ownRow(one, incidentName(one.slug, titles), farOf(one.slug))),
  }));
  const personal = added
    .map(({ id }) => personalSlug(id))
    .map((slug) => personalRow(slug, incidentName(slug, titles), farOf(slug)));
  return {
    ...incidentGroups(published, offered, personal),
    open,
    titles,
    isFirst: writings.length === 0,
    isSolved: writings.some(({ state }) => state.kind === 'accepted'),
    inCohort: cohorts.length > 0,
    withoutPoints: courses.filter(withholdsPoints).map(({ cohort }) => visibleText(cohort)),
  };
}

const withholdsPoints = (course: OwnCourse): boolean =>
  !course.personalIncidents && assignmentsOn([course], kata).length > 0;
