/** Orders the list of incidents: one to begin with, what the learner's cohorts have set, their own, and the rest. Pure. */
import { isTicked } from '#content/course/incident-choice.ts';
import type { CohortOffer } from '#server/cohorts/incident/for-learner.ts';
import type { IncidentRow } from './incident-rows.ts';

interface IncidentGroup {
  title: string;
  note?: string;
  rows: readonly IncidentRow[];
}

/** A cohort, with rows for the own incidents that this learner sees. */
type Offered = Pick<CohortOffer, 'name' | 'ticked'> & { own: readonly IncidentRow[] };

export interface Arranged {
  /** Null once the learner has started them all. */
  suggested: IncidentRow | null;
  /** Always in view. An incident appears twice only if two cohorts have ticked it. */
  groups: IncidentGroup[];
  /** In a fold. */
  others: IncidentRow[];
}

/** Each report tells one story from start to end. GitHub's comes first, because it uses what the other katas teach. */
const forBeginners = ['github-2018-10-21', 'aws-s3-2017-02-28'];

const isNew = ({ far }: IncidentRow): boolean => far.kind === 'none';

/** `published`: in the catalogue's order. */
export function incidentGroups(
  published: readonly IncidentRow[],
  cohorts: readonly Offered[],
  personal: readonly IncidentRow[],
): Arranged {
  const set = cohorts.map((cohort) => setBy(cohort, published));
  const own = cohorts.flatMap((cohort) => cohort.own);
  const rest = [...own, ...published].filter((row) => !set.some(({ rows }) => rows.includes(row)));
  const yours = { title: 'Your incidents', rows: [...rest.filter((row) => !isNew(row)), ...personal] };
  const easy = forBeginners.flatMap((slug) => published.filter((row) => row.slug === slug));
  return {
    suggested: mostRewarded([...own, ...easy, ...published].filter(isNew), cohorts),
    groups: [...set, yours].filter(({ rows }) => rows.length > 0),
    others: rest.filter(isNew),
  };
}

/** The first of those that earn points in the most cohorts. */
function mostRewarded(rows: readonly IncidentRow[], cohorts: readonly Offered[]): IncidentRow | null {
  const ticks = ({ slug }: IncidentRow) => cohorts.filter(({ ticked }) => isTicked(ticked, slug)).length;
  return rows.toSorted((one, other) => ticks(other) - ticks(one))[0] ?? null;
}

function setBy({ name, ticked, own }: Offered, published: readonly IncidentRow[]): IncidentGroup {
  const title = `Set for ${name}`;
  if (ticked.length === 0) return { title, rows: own };
  return {
    title,
    note: 'Of the listed incidents, only these earn points in this course. Any incident will do for the completion standard.',
    rows: [...own, ...published].filter(({ slug }) => ticked.includes(slug)),
  };
}
