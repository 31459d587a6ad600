/** The page that starts an exam. It names the cohort, because two of a learner's may examine one kata at once. */
export const examAddress = (kata: string, cohortId: string): string => `/katas/${kata}?exam=${cohortId}`;
