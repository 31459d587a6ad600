/** Orders the list of incidents: what the learner's cohorts have set, then the rest. Pure. */
import type { CohortOffer } from '#server/incident/for-learner.ts';
import type { IncidentRow } from './incident-rows.ts';

export interface IncidentGroup {
  title: string;
  note?: string;
  rows: readonly IncidentRow[];
}

/** A cohort, with rows for the own incidents that this learner sees. */
export type Offered = Pick<CohortOffer, 'name' | 'ticked'> & { own: readonly IncidentRow[] };

/** The catalogue lists this many well-known incidents first. */
const wellKnown = 8;
/** Each report tells one story from start to end, and the two are enough for the requirement. */
const forBeginners = ['aws-s3-2017-02-28', 'github-2018-10-21'];

/** `published`: in the catalogue's order. An incident appears twice only if two cohorts have ticked it. */
export function incidentGroups(published: readonly IncidentRow[], cohorts: readonly Offered[]): IncidentGroup[] {
  const set = cohorts.map((cohort) => setBy(cohort, published));
  // "Start here" would contradict a cohort's choice.
  const others = cohorts.some(({ ticked }) => ticked.length > 0)
    ? [{ title: 'Other incidents', rows: [...cohorts.flatMap(({ own }) => own), ...published] }]
    : [
        { title: 'Start here', rows: published.filter(({ slug }) => forBeginners.includes(slug)) },
        { title: 'Well known', rows: published.slice(0, wellKnown).filter(({ slug }) => !forBeginners.includes(slug)) },
        { title: 'Lesser known', rows: published.slice(wellKnown) },
      ];
  const shown = new Set(set.flatMap(({ rows }) => rows));
  const rest = others.map(({ title, rows }) => ({ title, rows: rows.filter((row) => !shown.has(row)) }));
  return [...set, ...rest].filter(({ rows }) => rows.length > 0);
}

function setBy({ name, ticked, own }: Offered, published: readonly IncidentRow[]): IncidentGroup {
  const title = `Set for ${name}`;
  if (ticked.length === 0) return { title, rows: own };
  return {
    title,
    note: 'Only these earn points in this course. The others count towards the completion standard, but earn no points.',
    rows: [...own, ...published].filter(({ slug }) => ticked.includes(slug)),
  };
}
