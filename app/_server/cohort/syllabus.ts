/** Reads what a cohort's pages measure its learners against. Checks no policy. */
import { cache } from 'react';
import { measure, type Activity, type Measured } from '../../../content/course/measure.ts';
import { syllabusOf, type Syllabus } from '../../../content/course/syllabus.ts';
import { now } from '../../../records/clock.ts';
import { momentOf } from '../assignment/moment-of.ts';
import { readCourse, type CohortCourse } from '../assignment/read-course.ts';

export interface CohortSyllabus extends Syllabus {
  course: CohortCourse;
  /** The set katas whose opening date is still ahead. */
  unopened: readonly string[];
  measure: (activity: Activity) => Measured;
}

/** Read once per page. Throws if the cohort does not exist. */
export const readSyllabus = cache(async (cohortId: string): Promise<CohortSyllabus> => {
  const course = await readCourse(cohortId);
  const [syllabus, at] = [syllabusOf(course), now()];
  const ahead = course.katas.filter(({ opens }) => opens && momentOf(opens, course.zone, 'opens') > at.getTime());
  const locked = ahead.flatMap((set) => (set.locked ? set.kata : []));
  return {
    ...syllabus,
    course,
    unopened: ahead.map(({ kata }) => kata),
    measure: (activity) => measure(activity, syllabus, locked, at),
  };
});
