/** The address of an exam's room. Each learner's marking page lies below it. */
export const roomAddress = (cohort: string, kata: string): string => `/cohorts/${cohort}/exams/${kata}`;
