import { hourMs } from '../time-units.ts';

/** Reopening closes the site to a learner at once, so it is for the day of the exam. Later, a resit is the remedy. */
export const reopenHoursMax = 12;

export const isRecent = (endedMs: number, nowMs: number): boolean => nowMs - endedMs <= reopenHoursMax * hourMs;
