/** When a kata is due for one learner, and whether they were late. Pure. */
import { extraMinutesOf } from '#contract/teaching/extra-time.ts';
import { findKata } from '../catalogue.ts';
import type { Course } from './course.ts';
import type { Enrolment } from './enrolment.ts';

export interface DatedCourse extends Course {
  /** The IANA name of the zone that its dates are in. */
  zone: string;
  /** By slug, in ms since 1970, for the set katas that have a due date. */
  duesMs: ReadonlyMap<string, number>;
}

export interface Due {
  /** This learner's own, in ms since 1970. Null if they have none. */
  dueMs: number | null;
  /** How far extra and granted minutes have moved it. */
  movedMinutes: number;
  excused: boolean;
}

/** `overdue`: some work is still missing. `late`: all of it was submitted, but some after the due time. */
export type Lateness = 'not-late' | 'overdue' | 'late' | 'excused';

const minuteMs = 60_000;

export function dueOf(kata: string, course: DatedCourse, learner: Enrolment): Due {
  const personal = learner.adjustments.findLast((one) => one.kata === kata && one.dueMs !== null);
  const setMs = personal?.dueMs ?? course.duesMs.get(kata);
  const excused = learner.excused.includes(kata);
  if (setMs === undefined) return { dueMs: null, movedMinutes: 0, excused };
  const movedMinutes = minutesFor(kata, learner);
  return { dueMs: setMs + movedMinutes * minuteMs, movedMinutes, excused };
}

/** The most that one attempt gets. A sum would let a learner with extra time move the date by starting again. */
function minutesFor(kata: string, { extra, granted, joinedMs, leftMs }: Enrolment): number {
  const here = granted.filter((one) => one.kata === kata && one.atMs >= joinedMs && one.atMs < (leftMs ?? Infinity));
  return Math.max(extraMinutesOf(extra, findKata(kata)!.limitMinutes), ...here.map(({ minutes }) => minutes));
}

/** A due time names a minute, and work submitted during that minute is in time: 23:59 means "before midnight". */
export function latenessOf(submittedMs: number | null, { dueMs, excused }: Due, nowMs: number): Lateness {
  if (dueMs === null || (submittedMs ?? nowMs) < dueMs + minuteMs) return 'not-late';
  if (excused) return 'excused';
  return submittedMs === null ? 'overdue' : 'late';
}
