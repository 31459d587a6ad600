/** An incident's row in the list, and the list's filter. A row must not hint at a cause or a concept. Pure. */
import type { Incident } from '../../../../../content/katas/outage-postmortem/incident.ts';
import type { HowFar } from './how-far.ts';

export interface IncidentRow extends Pick<Incident, 'slug' | 'title' | 'publisher'> {
  /** "21 October 2018" */
  day: string;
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
  ...{ slug, title, publisher, day, far },
  // The incident's own page has the qualifications that follow.
  duration: duration.split(';')[0]!,
  readingMinutes: words === null ? null : Math.ceil(words / wordsPerMinute),
});

export const shownKinds = ['all', 'new', 'begun'] as const;

export interface Filter {
  typed: string;
  shown: (typeof shownKinds)[number];
}

/** Every typed word must occur. The slug counts too, so that "aws" finds Amazon Web Services. */
export function matches({ slug, title, publisher, day, far }: IncidentRow, { typed, shown }: Filter): boolean {
  if (shown !== 'all' && (far.kind === 'none') !== (shown === 'new')) return false;
  const text = `${slug} ${title} ${publisher} ${day}`.toLowerCase();
  return typed
    .toLowerCase()
    .split(/[\s,]+/)
    .every((word) => text.includes(word));
}
