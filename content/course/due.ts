/** When a kata is due for one learner, and whether they were late. Pure. */
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { minuteMs } from '#contract/time-units.ts';
import { findKata } from '../catalogue.ts';
import type { Course } from './course.ts';
import type { Enrolment, ExamWindow, Granted } from './enrolment.ts';
import { examOf } from './exam.ts';

export interface DatedCourse extends Course {
  /** The IANA name of the zone that its dates are in. */
  zone: string;
  /** By slug, in ms since 1970, for the set katas that have a due date. */
  duesMs: ReadonlyMap<string, number>;
  /** Each exam's usual window. */
  windows: readonly ExamWindow[];
}

export interface Due {
  /** This learner's own, in ms since 1970. Null if they have none. */
  dueMs: number | null;
  /** How far extra and granted minutes have moved it. */
  movedMinutes: number;
  excused: boolean;
}

/** `overdue`: the work for points is still missing. `late`: it was submitted, but some of it after the due time. */
export type Lateness = 'not-late' | 'overdue' | 'late' | 'excused';

/** An exam is due when the learner's own window closes. */
export function dueOf(kata: string, course: DatedCourse, learner: Enrolment): Due {
  // The time decides only an exam's state.
  const exam = course.windows.length > 0 && examOf(kata, course, learner, 0);
  if (exam) return { dueMs: exam.closesMs, movedMinutes: exam.extraMinutes, excused: false };
  const personal = learner.adjustments.findLast((one) => one.kata === kata && one.dueMs !== null);
  const setMs = personal?.dueMs ?? course.duesMs.get(kata);
  const excused = learner.excused.includes(kata);
  if (setMs === undefined) return { dueMs: null, movedMinutes: 0, excused };
  const movedMinutes = minutesFor(kata, setMs, learner);
  return { dueMs: setMs + movedMinutes * minuteMs, movedMinutes, excused };
}

/** The most that one attempt gets. A sum would let a learner with extra time move the date by starting again. */
function minutesFor(kata: string, setMs: number, learner: Enrolment): number {
  const extra = extraMinutesOf(learner.extra, findKata(kata)!.limitMinutes);
  const granted = learner.granted.filter((one) => one.kata === kata && isOfCohort(one, learner));
  if (granted.length === 0) return extra;
  const perAttempt = [...Map.groupBy(granted, ({ startedMs }) => startedMs)].map(([startedMs, grants]) => {
    const minutes = grants.reduce((sum, one) => sum + one.minutes, 0);
    // An attempt that is late even with them must not excuse an earlier one.
    return startedMs <= setMs + minutes * minuteMs ? minutes : 0;
  });
  return Math.max(extra, ...perAttempt);
}

const isOfCohort = ({ atMs, cohortIds }: Granted, { cohortId, joinedMs, leftMs }: Enrolment): boolean =>
  atMs >= joinedMs && atMs < (leftMs ?? Infinity) && (cohortIds?.includes(cohortId) ?? true);

/** A due time names a minute, and work submitted during that minute is in time: 23:59 means "before midnight". */
export function latenessOf(submittedMs: number | null, { dueMs, excused }: Due, nowMs: number): Lateness {
  if (dueMs === null || (submittedMs ?? nowMs) < dueMs + minuteMs) return 'not-late';
  if (excused) return 'excused';
  return submittedMs === null ? 'overdue' : 'late';
}
