/** Which of a learner's adjustments belong to a grade. Pure. */
import type { Adjustment, Enrolment, Sitting } from './enrolment.ts';

interface Adjustable {
  kata: string;
  /** With the attempt that counts. */
  exam?: { attempt: string | null } | undefined;
}

/** Oldest first. An exam has no personal due time, and a resit replaces the whole earlier grade, even an adjusted one. */
export function adjustmentsOf({ kata, exam }: Adjustable, learner: Enrolment): Adjustment[] {
  const all = learner.adjustments.filter((one) => one.kata === kata);
  if (!exam) return all;
  const counted = learner.sittings.find(({ attempt }) => attempt === exam.attempt);
  return all.filter((one) => one.points !== null && !isResitSince(one, counted));
}

export const isResitSince = ({ atMs }: Adjustment, sitting: Sitting | undefined): boolean =>
  sitting !== undefined && sitting.number > 1 && sitting.startedMs > atMs;
