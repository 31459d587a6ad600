/** The page that shows how an assignment went. */
export const resultsAddress = (cohort: string, assignment: string) => `/cohorts/${cohort}/assignments/${assignment}`;
