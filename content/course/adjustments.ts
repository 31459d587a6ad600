/** Which of a learner's adjustments belong to a grade, and what they are worth today. Pure. */
import type { Adjustment, Enrolment, Sitting } from './enrolment.ts';
import { roundPoints } from './points.ts';

interface Adjustable {
  assignment: string;
  outOf: number;
  /** With the attempt that counts. */
  exam?: { attempt: string | null } | undefined;
}

/** Oldest first. A resit replaces the whole earlier grade, even an adjusted one. */
export function adjustmentsOf({ assignment, outOf, exam }: Adjustable, learner: Enrolment): Adjustment[] {
  const all = learner.adjustments.filter((one) => one.assignment === assignment).map((one) => scaled(one, outOf));
  if (!exam) return all;
  const counted = learner.sittings.find(({ attempt }) => attempt === exam.attempt);
  return all.filter((one) => one.points !== null && !isResitSince(one, counted));
}

/** Adjusted points keep their share of the worth. Earlier versions could leave them above it, and those are no share. */
function scaled(adjustment: Adjustment, worth: number): Adjustment {
  const { points, outOf } = adjustment;
  if (points === null || outOf === null || outOf === worth) return adjustment;
  const isShare = outOf > 0 && points <= outOf;
  return { ...adjustment, points: isShare ? roundPoints((points * worth) / outOf) : Math.min(points, worth) };
}

export const isResitSince = ({ atMs }: Adjustment, sitting: Sitting | undefined): boolean =>
  sitting !== undefined && sitting.number > 1 && sitting.startedMs > atMs;
