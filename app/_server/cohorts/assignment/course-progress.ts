/** A learner's dates and points in their cohorts' courses. The gradebook counts with the same functions. Pure. */
import { isExempt } from '#content/course/enrolment.ts';
import { totalOf } from '#content/course/points.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { lockedUntil } from '#domain/work/access/kata-locks.ts';
import {
  dueMark,
  examClosing,
  nextTurn,
  ownExams,
  type DateAt,
  type OwnCourse,
  type Turn,
} from '#domain/work/access/own-courses.ts';
import { arrangeCalendar, type Calendar } from './calendar.ts';
import { pickNextDate, type NextDate } from './next-date.ts';
import { ownGrades, type ExamProgress, type OwnGrade } from './own-grade.ts';

export interface CohortCourse extends Calendar {
  /** The cohort's name. */
  cohort: string;
  earned: number;
  possible: number;
}

export type ExamGrade = OwnGrade & { exam: ExamProgress };

/** The fields that are keyed by kata leave out the assignments whose kata is secret. */
export interface CourseProgress {
  /** The slugs of the katas that any of the cohorts sets. */
  set: readonly string[];
  /** Whether the learner has homework, and none of it is against the clock. */
  untimed: boolean;
  /** By slug, for the katas with a date that concerns the learner. */
  dates: Readonly<Record<string, NextDate>>;
  /** One per cohort. */
  calendars: readonly CohortCourse[];
  /** By slug, for every kata: one per assignment. */
  grades: Readonly<Record<string, readonly OwnGrade[]>>;
  /** The one that closes first comes first. */
  exams: readonly ExamGrade[];
  /** The slugs of the katas that are closed until the learner has sat an exam. */
  closed: readonly string[];
  turn: Turn | null;
  /** The exams that they may start now (contract/exam/due.ts). Null if they learn in no cohort. */
  dueMark: string | null;
}

export function courseProgress(
  courses: readonly OwnCourse[],
  read: { work: readonly WorkItem[]; attempts: readonly AttemptItem[] },
  nowMs: number,
  katas: readonly Kata[] = publicKatas.all,
): CourseProgress {
  const all = ownGrades(courses, read, nowMs, katas);
  const slugs = [...new Set([...katas.map(({ slug }) => slug), ...all.flatMap(({ kata }) => kata ?? [])])];
  const set = slugs.filter((slug) => all.some(({ kata }) => kata === slug));
  const dated = all
    .map((grade) => ({ ...grade, opens: grade.listedOpens }))
    .filter(({ opens, due, exemption }) => (opens !== null || due !== null) && !exemption);
  const dates = [...Map.groupBy(dated, ({ kata }) => kata)].flatMap(([kata, some]) => {
    if (kata === null) return [];
    const date = pickNextDate(some, lockedUntil(courses, kata, nowMs), nowMs);
    return date === null ? [] : [[kata, date] as const];
  });
  const exams = ownExams(courses, nowMs);
  // Homework on a cohort's own kata is secret until it opens.
  const unopened = all.filter(({ kata, exam }) => kata === null && exam === null);
  return {
    set,
    untimed: all.some(({ untimed }) => untimed) && all.every(({ untimed, exam }) => untimed || exam),
    dates: Object.fromEntries(dates),
    calendars: courses.map((course) => cohortCourse(course, all, (kata) => lockedUntil(courses, kata, nowMs))),
    grades: Object.fromEntries(slugs.map((slug) => [slug, all.filter(({ kata }) => kata === slug)])),
    exams: all
      .filter((grade): grade is ExamGrade => grade.exam !== null)
      .toSorted((one, other) => one.exam.closes.atMs - other.exam.closes.atMs || one.title.localeCompare(other.title)),
    closed: slugs.filter((slug) => examClosing(exams, slug) !== null),
    turn: nextTurn(
      exams,
      nowMs,
      unopened.map(opensMs).filter((atMs) => atMs > nowMs),
    ),
    dueMark: dueMark(courses, nowMs),
  };
}

const opensMs = ({ listedOpens }: OwnGrade): number => listedOpens!.atMs;

function cohortCourse(
  { cohort, enrolment, assignments }: OwnCourse,
  all: readonly OwnGrade[],
  lockOf: (kata: string) => DateAt | null,
): CohortCourse {
  const grades = all.filter(({ cohortId }) => cohortId === enrolment.cohortId);
  return {
    cohort,
    earned: totalOf(grades),
    possible: totalOf(assignments.filter(({ id }) => !isExempt(id, enrolment))),
    ...arrangeCalendar(grades, lockOf),
  };
}
