/** What a cohort holds about one learner, besides their work. Moments are in ms since 1970. Pure. */
import type { ExtraTime } from '#contract/teaching/extra-time.ts';
import type { Stay } from '../standing/cohort-count.ts';
import type { Dates } from './course.ts';
import type { Extensions, Precedence } from './other-dates.ts';
import { roundPoints } from './points.ts';
import type { RegradedResult } from './regraded.ts';

/**
 * An instructor has set a learner's points, or exempted them. In earlier versions, it could set their due time too, or
 * instead.
 */
export interface Adjustment {
  id: string;
  assignment: string;
  points: number | null;
  /** What the assignment was worth then. */
  outOf: number | null;
  exempt?: boolean;
  dueMs: number | null;
  reason: string;
  atMs: number;
  /** How much of the points the work earned then, from 0 to 1. */
  fraction: number;
}

/** Minutes for one attempt, whether granted live or as its extra time. */
export interface Granted {
  kata: string;
  /** When the attempt began, which tells it from the kata's others. */
  startedMs: number;
  minutes: number;
  atMs: number;
  /** The cohorts that the granter instructs or did. Null for an operator or an erased account. */
  cohortIds: readonly string[] | null;
}

/** A learner's or a section's dates for an assignment, before any extra time. */
export interface OtherWindow extends Dates, Extensions, Precedence {
  assignment: string;
  /** The number of the exam's sitting that it is for. */
  sitting: number;
  /** Set if that sitting asks another kata than the assignment's. */
  otherKata?: string | null;
}

/** A learner's attempt at one of the cohort's exams. */
export interface Sitting {
  assignment: string;
  /** 1, and then one more for each resit. */
  number: number;
  attempt: string;
  kata: string;
  startedMs: number;
  deadlineMs: number;
  endedMs: number | null;
  /** True for a resit whose submissions add no code to the starter. */
  onlyStarter?: boolean | null;
}

export interface Enrolment extends Stay {
  extra: ExtraTime;
  granted: readonly Granted[];
  /** Oldest first. */
  adjustments: readonly Adjustment[];
  /** The assignments whose lateness was excused in an earlier version. */
  excused: readonly string[];
  /** Their own windows, and then their section's. */
  windows: readonly OtherWindow[];
  /** Oldest first. */
  sittings: readonly Sitting[];
  /** Absent if no regrade has changed a result of theirs. */
  regraded?: readonly RegradedResult[] | undefined;
  /** Set for instructors if the cohort holds nothing of this learner but their exams. */
  examsOnly?: true;
}

/** An exemption holds until it is undone, or later points replace it. */
export const isExempt = (id: string, { adjustments }: Pick<Enrolment, 'adjustments'>): boolean =>
  adjustments.findLast(({ assignment, points, exempt }) => assignment === id && (exempt || points !== null))?.exempt ??
  false;

interface Adjustable {
  assignment: string;
  outOf: number;
  /** With the attempt that counts. */
  exam?: { attempt: string | null } | undefined;
}

/** The adjustments that belong to a grade, at today's worth and oldest first. A resit replaces the whole earlier grade, even an adjusted one. */
export function gradeAdjustments({ assignment, outOf, exam }: Adjustable, learner: Enrolment): Adjustment[] {
  const all = learner.adjustments.filter((one) => one.assignment === assignment).map((one) => scaled(one, outOf));
  if (!exam) return all;
  const counted = learner.sittings.find(({ attempt }) => attempt === exam.attempt);
  return all.filter((one) => one.exempt || (one.points !== null && !isResitSince(one, counted)));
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
