/** Reads a cohort's grades as they stand now, in a fixed number of queries. Checks no policy, not even for an archive. */
import type { Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { countedIn, gradesOf, type Grade } from '#content/course/grade.ts';
import type { WorkItem } from '#content/standing/work.ts';
import type { Reading } from '../bulk-sql.ts';
import { now } from '../clock.ts';
import { readCourse } from '../course/read-course.ts';
import { readEnrolments } from '../work/access/enrolments.ts';
import { cohortReader } from '../work/access/reader.ts';
import { readWork } from './read-work.ts';
import { readVersions, type Versions } from './rows-by-learner.ts';

export interface GradedLearner {
  /** One per assignment. */
  grades: readonly Grade[];
  /** As the cohort counts them. */
  work: readonly WorkItem[];
  /** In ms since 1970. Null while they are a member. */
  leftMs: number | null;
  /** Set if the cohort holds nothing of them but their exams. */
  examsOnly?: true | undefined;
}

export interface CohortGrades {
  course: Course;
  /** By account id, for those who have grades. */
  learners: ReadonlyMap<string, GradedLearner>;
}

/**
 * What a caller has read already. The grades then match its course, even if an instructor has just changed it, and it
 * can read more about the same learners meanwhile.
 */
interface Known {
  course?: Course;
  versions?: Promise<Versions>;
}

/** `among` narrows the learners to some accounts. Inside a transaction, it sees that transaction's changes. */
export async function readGrades(
  reading: Reading,
  cohortId: string,
  among?: readonly string[],
  known: Known = {},
): Promise<CohortGrades> {
  const course = known.course ?? (await readCourse(reading, cohortId));
  const [grades] = await readGradesUnder(reading, cohortId, [course], among, known);
  return grades!;
}

/**
 * Grades one reading of the work under each course, so that a verdict which arrives meanwhile makes no difference.
 * `former` has the enrolments for the first course, if a transaction may have changed their dates since.
 */
export async function readGradesUnder(
  reading: Reading,
  cohortId: string,
  courses: readonly [Course, ...Course[]],
  among?: readonly string[],
  known: Pick<Known, 'versions'> & { former?: ReadonlyMap<string, Enrolment> } = {},
): Promise<CohortGrades[]> {
  const enrol = (zone: string) => readEnrolments(cohortReader(reading, cohortId), zone, among);
  const enrolling = enrol(courses[0].zone);
  const ids = among ?? [...(await enrolling).keys()];
  // A sitting ends as its last draft is submitted. Work that was read before that would pass for the final work.
  if (courses.some(({ assignments }) => assignments.some(({ supervised }) => supervised))) await enrolling;
  const [first, versions] = await Promise.all([enrolling, known.versions ?? readVersions(reading, ids)]);
  const enrolled = await Promise.all(
    courses.map(async (course) => ({
      course,
      enrolments: course.zone === courses[0].zone ? first : await enrol(course.zone),
    })),
  );
  if (known.former)
    enrolled[0]!.enrolments = new Map([...first].map(([id, one]) => [id, known.former!.get(id) ?? one]));

  const work = await readWork(reading, versions, enrolled);
  const nowMs = now().getTime();
  return enrolled.map(({ course, enrolments }) => {
    const learners = [...enrolments].map(([id, enrolment]) => {
      const own = work.get(id) ?? [];
      const grades = gradesOf(own, course, enrolment, nowMs);
      return [
        id,
        { grades, work: countedIn(own, enrolment), leftMs: enrolment.leftMs, examsOnly: enrolment.examsOnly },
      ] as const;
    });
    return { course, learners: new Map(learners) };
  });
}
