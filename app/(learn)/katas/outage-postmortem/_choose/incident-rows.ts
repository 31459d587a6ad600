/** An incident's row in the list. A row must not hint at a cause or a concept. Pure. */
import type { Choosable } from '#content/course/incident-choice.ts';
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import type { HowFar } from './how-far.ts';

export interface IncidentRow extends Pick<Incident, 'slug' | 'title'> {
  /** "GitHub, 21 October 2018" */
  source: string;
  /** Null unless an operator has imported the report: nothing else says how long it is. */
  readingMinutes: number | null;
  far: HowFar;
}

const wordsPerMinute = 200;

/** `words` is the length of the imported report. */
export const incidentRow = (
  { slug, title, publisher }: Incident,
  day: string,
  far: HowFar,
  words: number | null,
): IncidentRow => ({
  slug,
  title,
  far,
  source: `${publisher}, ${day}`,
  readingMinutes: words === null ? null : Math.ceil(words / wordsPerMinute),
});

/** A row for an instructor's own incident, of which the list knows only the title. */
export const ownRow = ({ slug, withdrawn }: Choosable, title: string, far: HowFar): IncidentRow => ({
  slug,
  title,
  far,
  source: withdrawn ? 'Withdrawn by your instructor' : 'From your instructor',
  readingMinutes: null,
});

export const personalRow = (slug: string, title: string, far: HowFar): IncidentRow => ({
  slug,
  title,
  far,
  source: 'Your own choice',
  readingMinutes: null,
});

/** The line under its title. */
export const aboutRow = ({ source, readingMinutes }: IncidentRow): string =>
  readingMinutes === null ? source : `${source}. About ${readingMinutes} min to read`;
