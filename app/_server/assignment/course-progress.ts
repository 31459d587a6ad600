/** A learner's dates and points in their cohorts' courses. The gradebook counts with the same functions. Pure. */
import { catalogue } from '#content/catalogue.ts';
import { hasPoints } from '#content/course/course.ts';
import { creditsOf, duePartsOf, latenessOf, partsOf, totalOf, type Credit } from '#content/course/credit.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { Language } from '#contract/language/languages.ts';
import { bestLanguages } from './earning-languages.ts';
import { lockedUntil } from './lock.ts';
import { nextDateOf, type DatedWork, type NextDate } from './next-date.ts';
import { setting, type OwnCourse } from './own-course.ts';

export interface KataPoints {
  kata: string;
  /** What the kata is worth. */
  points: number;
  /** `unaccepted`: all is submitted, but a text awaits review or was returned. `unexplained`: the sentence is missing. */
  state: 'earned' | 'unaccepted' | 'unexplained' | 'open';
}

export interface Score {
  /** The cohort's name. */
  cohort: string;
  earned: number;
  possible: number;
  katas: readonly KataPoints[];
}

export interface CourseProgress {
  /** The slugs of the katas that any of the cohorts sets. */
  set: readonly string[];
  /** Whether the cohorts leave out a required kata or give points. Otherwise their course reads as the standard. */
  tailored: boolean;
  /** By slug: the languages in which to do each kata. */
  languages: Readonly<Record<string, readonly Language[]>>;
  /** By slug, for the katas with a date that concerns the learner. */
  dates: Readonly<Record<string, NextDate>>;
  /** Whether several cohorts have dates. */
  mixed: boolean;
  /** One per cohort that has set points. */
  scores: readonly Score[];
}

/** `work` must be as a cohort counts them. `katas` have the languages on offer. */
export function courseProgressOf(
  courses: readonly OwnCourse[],
  work: readonly WorkItem[],
  nowMs: number,
  katas: readonly Kata[] = catalogue,
): CourseProgress {
  const credited = courses.map((course) => ({ course, credits: creditsOf(work, course) }));
  const dated = credited.map(({ course, credits }) => credits.flatMap((one) => datedWork(course, one, nowMs)));
  const dates = [...Map.groupBy(dated.flat(), ({ kata }) => kata)].flatMap(([kata, all]) => {
    const date = nextDateOf(all, lockedUntil(courses, kata, nowMs), nowMs);
    return date === null ? [] : [[kata, date] as const];
  });
  const set = catalogue.map(({ slug }) => slug).filter((slug) => setting(courses, slug).length > 0);
  const scores = credited.flatMap(({ course, credits }) => (hasPoints(course) ? scoreOf(course, credits) : []));
  const narrowed = courses.length > 0 && catalogue.some(({ slug, required }) => required && !set.includes(slug));
  return {
    set,
    tailored: narrowed || scores.length > 0,
    languages: Object.fromEntries(katas.map((kata) => [kata.slug, bestLanguages(courses, kata)])),
    dates: Object.fromEntries(dates),
    mixed: dated.filter(({ length }) => length > 0).length > 1,
    scores,
  };
}

/** Empty if the cohort gives the kata no date. */
function datedWork(course: OwnCourse, credit: Credit, nowMs: number): (DatedWork & { kata: string })[] {
  const { opens, due, excused } = course.terms.get(credit.kata)!;
  if (opens === null && due === null) return [];
  const parts = duePartsOf(credit, course);
  const lateness = latenessOf(parts, { dueMs: due?.atMs ?? null, excused }, nowMs);
  return [{ kata: credit.kata, opens, due, owed: parts.some(({ kind }) => kind === 'open'), lateness }];
}

function scoreOf(course: OwnCourse, credits: readonly Credit[]): Score {
  const katas = course.katas.map(({ kata, points }, index) => ({ kata, points, state: stateOf(credits[index]!) }));
  return { cohort: course.cohort, earned: totalOf(credits), possible: totalOf(katas), katas };
}

function stateOf(credit: Credit): KataPoints['state'] {
  if (credit.metMs !== null) return 'earned';
  if (credit.work.kind === 'open') return 'open';
  return partsOf(credit).some(({ kind }) => kind === 'open') ? 'unexplained' : 'unaccepted';
}
