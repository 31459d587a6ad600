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

/** An address in the same list: the cohort's page or a learner's. `part` chooses among that learner's attempts. */
export function hrefIn(path: string, query: SheetQuery, part: Pick<SheetQuery, 'kata' | 'page'> = {}): string {
  const pairs = [...ofCohort.map((key) => [key, query[key]]), ...Object.entries(part)];
  const set = pairs.filter((pair): pair is [string, string] => pair[1] !== undefined);
  return set.length > 0 ? `${path}?${new URLSearchParams(set).toString()}` : path;
}
