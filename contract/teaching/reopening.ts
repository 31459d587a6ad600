import { counted } from '../text/counted.ts';
import { hourMs } from '../time-units.ts';

/** Reopening closes the site to a learner at once, so it is for the day of the exam. Later, a resit is the remedy. */
export const reopenHoursMax = 12;

export const isRecent = (endedMs: number, nowMs: number): boolean => nowMs - endedMs <= reopenHoursMax * hourMs;

/** For an instructor who raises an exam's minutes. Null if nobody's time has run out. */
export function ranOutWords({ ranOut, reopenable }: { ranOut: number; reopenable: number }): string | null {
  if (ranOut === 0) return null;
  const whom = reopenable === ranOut ? 'them' : `${reopenable} of them`;
  const remedy =
    reopenable > 0 ? `To give ${whom} more, use More time in the exam room.` : 'Only a resit lets them sit again.';
  return `${counted(ranOut, 'learner has', 'learners have')} already run out of time. ${remedy}`;
}
