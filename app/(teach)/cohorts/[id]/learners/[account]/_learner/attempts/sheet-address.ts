/**
 * The URL of a learner's page. It carries the order and filter of the cohort's page, so that J and K follow the same
 * list.
 */

const ofCohort = ['show', 'section', 'find', 'sort'] as const;
const ofLearner = ['kata', 'page'] as const;

export type SheetQuery = Partial<Record<(typeof ofCohort)[number] | (typeof ofLearner)[number], string>>;

/** Picks this page's parameters from a query. */
export function readQuery(given: Record<string, string | string[] | undefined>): SheetQuery {
  const known = [...ofCohort, ...ofLearner].flatMap((key) => {
    const value = given[key];
    return typeof value === 'string' && value !== '' ? [[key, value]] : [];
  });
  return Object.fromEntries(known) as SheetQuery;
}

/** The cohort's page, as the viewer left it. */
export const cohortHref = (cohort: string, query: SheetQuery): string => `/cohorts/${cohort}${written(listOf(query))}`;

/** Another learner's page, in the same list. */
export const neighbourHref = (cohort: string, account: string, query: SheetQuery): string =>
  `/cohorts/${cohort}/learners/${account}${written(listOf(query))}`;

/** This page with another filter or another page of attempts. `base` has no query. */
export const partHref = (base: string, query: SheetQuery, part: Pick<SheetQuery, 'kata' | 'page'>): string =>
  `${base}${written({ ...listOf(query), ...part })}`;

const listOf = ({ show, section, find, sort }: SheetQuery): SheetQuery => ({ show, section, find, sort });

function written(query: SheetQuery): string {
  const set = Object.entries(query).filter((pair): pair is [string, string] => pair[1] !== undefined);
  return set.length > 0 ? `?${new URLSearchParams(set).toString()}` : '';
}
