/** Reads what a cohort's pages measure its learners against. Checks no policy. */
import { cache } from 'react';
import type { Course } from '#content/course/course.ts';
import { measure, type Activity, type Measured } from '#content/course/measure.ts';
import { syllabusOf, type Syllabus } from '#content/course/syllabus.ts';
import { now } from '#domain/clock.ts';
import { readCourse, type CohortCourse } from '../assignment/read-course.ts';
import { momentOf } from '#domain/cohort/moment-of.ts';

export interface CohortSyllabus extends Syllabus {
  course: CohortCourse;
  /** The set katas whose opening date is still ahead. */
  unopened: readonly string[];
  measure: (activity: Activity) => Measured;
}

/** Read once per page. Throws if the cohort does not exist. */
export const readSyllabus = cache(async (cohortId: string): Promise<CohortSyllabus> => {
  const course = await readCourse(cohortId);
  const [syllabus, at] = [sameSyllabusOf(course), now()];
  const ahead = course.katas.filter(({ opens }) => opens && momentOf(opens, course.zone, 'opens') > at.getTime());
  const locked = ahead.flatMap((set) => (set.locked ? set.kata : []));
  return {
    ...syllabus,
    course,
    unopened: ahead.map(({ kata }) => kata),
    measure: (activity) => measure(activity, syllabus, locked, at),
  };
});

const syllabuses = new Map<string, Syllabus>();
const syllabusesMax = 1000;

/** Equal courses get the same object, so that `measure` can reuse its results for learners whose work is unchanged. */
function sameSyllabusOf({ katas, languages, incidents }: Course): Syllabus {
  const course = { katas, languages, incidents };
  const key = JSON.stringify(course);
  if (syllabuses.size > syllabusesMax) syllabuses.clear();
  return syllabuses.get(key) ?? syllabuses.set(key, syllabusOf(course)).get(key)!;
}
