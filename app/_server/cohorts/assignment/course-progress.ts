/** A learner's dates and points in their cohorts' courses. The gradebook counts with the same functions. Pure. */
import { catalogue } from '#content/catalogue.ts';
import { gradesOf, owesWork, type Grade } from '#content/course/grade.ts';
import { totalOf } from '#content/course/points.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { AttemptItem, WorkItem } from '#content/standing/work.ts';
import type { Language } from '#contract/language/languages.ts';
import { bestLanguages } from './earning-languages.ts';
import { lockedUntil } from './lock.ts';
import { nextDateOf, type DatedWork, type NextDate } from './next-date.ts';
import { setting, type OwnCourse } from './own-course.ts';
import { dueMarkOf, examClosing, nextTurn, ownExamsOf, type Turn } from './own-exams.ts';
import { stakeOf, type Stake } from './stake.ts';

export interface Score {
  /** The cohort's name. */
  cohort: string;
  earned: number;
  possible: number;
}

export interface CourseProgress {
  /** The slugs of the katas that any of the cohorts sets. */
  set: readonly string[];
  /** Whether the cohorts leave out a kata that the standard requires. */
  narrowed: boolean;
  /** By slug: the languages in which to do each kata. */
  languages: Readonly<Record<string, readonly Language[]>>;
  /** By slug, for the katas with a date that concerns the learner. */
  dates: Readonly<Record<string, NextDate>>;
  /** Whether several cohorts have dates. */
  mixed: boolean;
  /** One per cohort. */
  scores: readonly Score[];
  /** By slug, for every kata: one per cohort that sets it. */
  stakes: Readonly<Record<string, readonly Stake[]>>;
  /** The slugs of the katas that are closed until the learner has sat an exam. */
  closed: readonly string[];
  turn: Turn | null;
  /** The exams that they may start now (contract/exam/due.ts). Null if they learn in no cohort. */
  dueMark: string | null;
}

/** `katas` have the languages on offer. */
export function courseProgressOf(
  courses: readonly OwnCourse[],
  { work, attempts }: { work: readonly WorkItem[]; attempts: readonly AttemptItem[] },
  nowMs: number,
  katas: readonly Kata[] = catalogue,
): CourseProgress {
  const graded = courses.map((course) => ({ course, grades: gradesOf(work, course, course.enrolment, nowMs) }));
  const dated = graded.map(({ course, grades }) => grades.flatMap((one) => datedWork(course, one, nowMs)));
  const dates = [...Map.groupBy(dated.flat(), ({ kata }) => kata)].flatMap(([kata, all]) => {
    const date = nextDateOf(all, lockedUntil(courses, kata, nowMs), nowMs);
    return date === null ? [] : [[kata, date] as const];
  });
  const set = catalogue.map(({ slug }) => slug).filter((slug) => setting(courses, slug).length > 0);
  const scores = graded.map(({ course, grades }) => scoreOf(course, grades));
  const narrowed = courses.length > 0 && catalogue.some(({ slug, required }) => required && !set.includes(slug));
  const reader = { inSeveral: courses.length > 1, attempts, nowMs };
  const stakes = graded.flatMap(({ course, grades }) => grades.map((grade) => stakeOf(grade, course, reader)));
  const exams = ownExamsOf(courses, nowMs);
  return {
    set,
    narrowed,
    languages: Object.fromEntries(katas.map((kata) => [kata.slug, bestLanguages(courses, kata)])),
    dates: Object.fromEntries(dates),
    mixed: dated.filter(({ length }) => length > 0).length > 1,
    scores,
    stakes: Object.fromEntries(catalogue.map(({ slug }) => [slug, stakes.filter(({ kata }) => kata === slug)])),
    closed: catalogue.map(({ slug }) => slug).filter((slug) => examClosing(exams, slug) !== null),
    turn: nextTurn(exams, nowMs),
    dueMark: courses.length === 0 ? null : dueMarkOf(exams),
  };
}

/** Empty if the cohort gives the kata no date. An exam's window is part of its stake. */
function datedWork(course: OwnCourse, grade: Grade, nowMs: number): (DatedWork & { kata: string })[] {
  const { kata, lateness, exam } = grade;
  if (exam) return [];
  const { opens, due } = course.terms.get(kata)!;
  return opens === null && due === null ? [] : [{ kata, opens, due, owed: owesWork(grade, nowMs), lateness }];
}

const scoreOf = (course: OwnCourse, grades: readonly Grade[]): Score => ({
  cohort: course.cohort,
  earned: totalOf(grades),
  possible: totalOf(course.katas),
});
