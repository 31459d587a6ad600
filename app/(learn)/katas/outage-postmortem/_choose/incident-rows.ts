/** An incident's row in the list, and the list's filter. A row must not hint at a cause or a concept. Pure. */
import type { Choosable } from '#content/course/incident-choice.ts';
import type { Incident } from '#content/katas/outage-postmortem/incident.ts';
import { isOwnIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import type { HowFar } from './how-far.ts';

export interface IncidentRow extends Pick<Incident, 'slug' | 'title'> {
  /** "GitHub, 21 October 2018" */
  source: string;
  duration: string;
  /** Null unless an operator has imported the report: nothing else says how long it is. */
  readingMinutes: number | null;
  far: HowFar;
}

const wordsPerMinute = 200;

/** `words` is the length of the imported report. */
export const incidentRow = (
  { slug, title, publisher, duration }: Incident,
  day: string,
  far: HowFar,
  words: number | null,
): IncidentRow => ({
  ...{ slug, title, far },
  source: `${publisher}, ${day}`,
  // The incident's own page has the qualifications that follow.
  duration: duration.split(';')[0]!,
  readingMinutes: words === null ? null : Math.ceil(words / wordsPerMinute),
});

/** A row for an instructor's own incident, of which the list knows only the title. */
export const ownRow = ({ slug, withdrawn }: Choosable, title: string, far: HowFar): IncidentRow => ({
  ...{ slug, title, far },
  source: withdrawn ? 'Withdrawn by your instructor' : 'From your instructor',
  duration: '',
  readingMinutes: null,
});

export const shownKinds = ['all', 'new', 'begun'] as const;

export interface Filter {
  typed: string;
  shown: (typeof shownKinds)[number];
}

/** Every typed word must occur. The slug counts too, so that "aws" finds Amazon Web Services. */
export function matches({ slug, title, source, far }: IncidentRow, { typed, shown }: Filter): boolean {
  if (shown !== 'all' && (far.kind === 'none') !== (shown === 'new')) return false;
  const text = `${isOwnIncident(slug) ? '' : slug} ${title} ${source}`.toLowerCase();
  return typed
    .toLowerCase()
    .split(/[\s,]+/)
    .every((word) => text.includes(word));
}
