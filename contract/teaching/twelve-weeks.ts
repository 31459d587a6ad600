/** What the forms know of the twelve-week course. Its katas stay on the server, because the exams' are secret. */

/** Its name among the courses that a new cohort can start from. */
export const twelveWeeks = 'twelve-weeks';

/** Counted from the first day. Each exam falls on that day's weekday, on which no homework is due or closes. */
export const examDays = { midterm: 6 * 7, final: 13 * 7 };
