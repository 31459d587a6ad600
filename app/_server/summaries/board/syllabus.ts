/** Reads what a cohort's pages measure its learners against. Checks no policy. */
import { cache } from 'react';
import type { Course } from '#content/course/course.ts';
import { measure, type Activity, type Measured } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { syllabusOf, type Syllabus } from '#content/course/requirements.ts';
import { now } from '#domain/clock.ts';
import { momentOf } from '#contract/teaching/moment-of.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import { database } from '#server/database.ts';

export interface CohortSyllabus extends Syllabus {
  course: Course;
  /** The set katas whose opening date is still ahead. */
  unopened: readonly string[];
  measure: (activity: Activity) => Measured;
}

/** Read once per page. Throws if the cohort does not exist. */
export const readSyllabus = cache(async (cohortId: string): Promise<CohortSyllabus> => {
  const course = await readCourse(database(), cohortId);
  const syllabus = sameSyllabusOf(course);
  const at = now();
  const ahead = course.katas.filter(({ opens }) => opens && momentOf(opens, course.zone, 'opens') > at.getTime());
  const locked = ahead.flatMap((set) => (set.locked ? set.kata : []));
  return {
    ...syllabus,
    course,
    unopened: ahead.map(({ kata }) => kata),
    measure: (activity) => measure(activity, syllabus, locked, at),
  };
});

/** An unchanged course keeps its object, so that `measure` can reuse its results. */
const sameSyllabusOf = remembered(syllabusOf);
