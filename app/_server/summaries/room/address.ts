/** The address of an exam's room. Each learner's marking page lies below it. */
export const roomAddress = (cohort: string, assignment: string): string => `/cohorts/${cohort}/exams/${assignment}`;
