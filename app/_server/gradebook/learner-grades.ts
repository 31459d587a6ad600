/** One learner's row of the gradebook, for their page. */
import { hasPoints, type Course } from '#content/course/course.ts';
import { requiredKatas } from '#content/standing/required-katas.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '../assignment/read-course.ts';
import type { LearnerPlace } from '../cohort/learner-place.ts';
import { gradesOf, type Grade } from './grade.ts';

export interface LearnerGrades {
  /** One per set kata. `outOf` is null until an instructor sets points. */
  grades: readonly (Grade & { outOf: number | null })[];
  /** The IANA name of the cohort's zone. */
  zone: string;
}

/**
 * `work` must be as a cohort counts them. Returns null if the course asks for the completion standard and no more,
 * because the learner's standing then says the same.
 */
export async function selectLearnerGrades(
  place: LearnerPlace,
  work: readonly WorkItem[],
): Promise<LearnerGrades | null> {
  const course = await readCourse(place.cohort.id);
  if (isStandard(course)) return null;
  const grades = gradesOf(place.id, work, course, now().getTime()).map((grade, index) => ({
    ...grade,
    outOf: hasPoints(course) ? course.katas[index]!.points : null,
  }));
  return { grades, zone: course.zone };
}

const isStandard = (course: Course): boolean =>
  course.katas.map(({ kata }) => kata).join() === requiredKatas.join() &&
  course.katas.every(({ due }) => due === null) &&
  !hasPoints(course) &&
  course.languages === null &&
  course.incidents === null;
