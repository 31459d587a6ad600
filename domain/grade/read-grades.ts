/** Reads a cohort's grades as they stand now, in a fixed number of queries. Checks no policy, not even for an archive. */
import type { DatedCourse } from '#content/course/due.ts';
import { countedIn, gradesOf, type Grade } from '#content/course/grade.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { Reading } from '../bulk-sql.ts';
import { now } from '../clock.ts';
import { readCourse } from './read-course.ts';
import { readEnrolments } from './read-enrolments.ts';
import { readWork } from './read-work.ts';
import { readVersions, type Versions } from './rows-by-learner.ts';

export interface GradedLearner {
  /** One per set kata. */
  grades: readonly Grade[];
  /** As the cohort counts them. */
  work: readonly WorkItem[];
  /** In ms since 1970. Null while they are a member. */
  leftMs: number | null;
}

export interface CohortGrades {
  course: DatedCourse;
  /** By account id, for those who have grades (read-enrolments.ts). */
  learners: ReadonlyMap<string, GradedLearner>;
  /** For reading more about the same learners. */
  versions: Versions;
}

/**
 * `among` narrows the learners to some accounts. A caller that has read the course passes it as `known`, so that the
 * grades match it even if an instructor has just changed it. Inside a transaction, it sees that transaction's changes.
 */
export async function readGrades(
  reading: Reading,
  cohortId: string,
  among?: readonly string[],
  known?: DatedCourse,
): Promise<CohortGrades> {
  const course = known ?? (await readCourse(reading, cohortId));
  const [grades] = await readGradesUnder(reading, cohortId, [course], among);
  return grades!;
}

/**
 * Grades one reading of the work under each course, so that a verdict which arrives meanwhile makes no difference
 * between them. Personal due times are in the first course's zone.
 */
export async function readGradesUnder(
  reading: Reading,
  cohortId: string,
  courses: readonly [DatedCourse, ...DatedCourse[]],
  among?: readonly string[],
): Promise<CohortGrades[]> {
  const enrolments = await readEnrolments(reading, { id: cohortId, zone: courses[0].zone }, among);
  const versions = await readVersions(reading, [...enrolments.keys()]);
  const work = await readWork(reading, versions, { ...courses[0], katas: courses.flatMap(({ katas }) => katas) });
  const nowMs = now().getTime();
  return courses.map((course) => {
    const learners = [...enrolments].map(([id, enrolment]) => {
      const own = work.get(id)!;
      const grades = gradesOf(own, course, enrolment, nowMs);
      return [id, { grades, work: countedIn(own, enrolment), leftMs: enrolment.leftMs }] as const;
    });
    return { course, learners: new Map(learners), versions };
  });
}
