/** Reads a cohort's grades as they stand now, even if it is archived, in a fixed number of queries. */
import type { Course } from '#content/course/course.ts';
import type { Enrolment } from '#content/course/enrolment.ts';
import { countedIn, gradesOf, type Grade } from '#content/course/grade.ts';
import type { WorkItem } from '#content/standing/work.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readEnrolments } from '../access/enrolments.ts';
import type { CohortReader } from '../access/reader.ts';
import { readWork } from './graded-work.ts';
import { readVersions, type Versions } from './versions.ts';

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
  cohort: CohortReader,
  among?: readonly string[],
  known: Known = {},
): Promise<CohortGrades> {
  const course = known.course ?? (await readCourse(cohort.database, cohort.id));
  const [grades] = await readGradesUnder(cohort, [course], among, known);
  return grades!;
}

/**
 * Grades one reading of the work under each course, so that a verdict which arrives meanwhile makes no difference.
 * `former` has the enrolments for the first course, if a transaction may have changed their dates since.
 */
export async function readGradesUnder(
  cohort: CohortReader,
  courses: readonly [Course, ...Course[]],
  among?: readonly string[],
  known: Pick<Known, 'versions'> & { former?: ReadonlyMap<string, Enrolment> } = {},
): Promise<CohortGrades[]> {
  const enrol = (zone: string) => readEnrolments(cohort, zone, among);
  const enrolling = enrol(courses[0].zone);
  // A sitting ends as its last draft is submitted. Work that was read before that would pass for the final work.
  if (courses.some(({ assignments }) => assignments.some(({ supervised }) => supervised))) await enrolling;
  const [first, versions] = await Promise.all([enrolling, known.versions ?? readVersions(cohort, among)]);
  const enrolled = await Promise.all(
    courses.map(async (course) => ({
      course,
      enrolments: course.zone === courses[0].zone ? first : await enrol(course.zone),
    })),
  );
  if (known.former)
    enrolled[0]!.enrolments = new Map([...first].map(([id, one]) => [id, known.former!.get(id) ?? one]));

  const work = await readWork(versions, enrolled);
  const nowMs = now().getTime();
  return enrolled.map(({ course, enrolments }) => {
    const learners = [...enrolments].flatMap(([id, enrolment]) => {
      // A learner may have left between the two reads.
      const own = work.get(id);
      if (own === undefined) return [];
      const { leftMs, examsOnly } = enrolment;
      const grades = gradesOf(own, course, enrolment, nowMs);
      return [[id, { grades, work: countedIn(own, enrolment), leftMs, examsOnly }] as const];
    });
    return { course, learners: new Map(learners) };
  });
}
