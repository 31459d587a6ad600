/**
 * An incident's one-line name. One outside the catalogue has its title only if the caller passes `titles`, from
 * app/_server/cohorts/incident/titles.ts, so a page that forgets them reveals nothing.
 */
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { findIncident } from '#content/katas/outage-postmortem/incidents/incidents.ts';
import { isAddedIncident, isOwnIncident, type IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';

const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });

/** "21 October 2018" */
export const dayOf = ({ began }: Pick<Incident, 'began'>): string => day.format(new Date(began));

const untitled = (slug: string): string =>
  isOwnIncident(slug) ? 'incident set by the instructor' : 'outage of the learner’s own choice';

/** "GitHub, 21 October 2018", or the slug if the incident has left the catalogue. */
export function incidentName(slug: string, titles: IncidentTitles = {}): string {
  if (isAddedIncident(slug)) return titles[slug] ?? `An ${untitled(slug)}`;
  const incident = findIncident(slug);
  return incident ? `${incident.publisher}, ${dayOf(incident)}` : slug;
}

/** The name for the middle of a sentence. */
export function incidentInSentence(slug: string, titles: IncidentTitles = {}): string {
  if (!isAddedIncident(slug)) return incidentName(slug);
  return titles[slug] === undefined ? `an ${untitled(slug)}` : `“${titles[slug]}”`;
}

/** The title of the incident's report. */
export const incidentTitle = (slug: string, titles: IncidentTitles = {}): string =>
  findIncident(slug)?.title ?? incidentName(slug, titles);
