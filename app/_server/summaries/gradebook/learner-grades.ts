/** One learner's row of the gradebook, for their page. */
import { byKata, findAssignment, type Assignment, type Course } from '#content/course/course.ts';
import { byDate } from '#content/course/date-order.ts';
import { knowsKata, shownTitle } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import { now } from '#domain/clock.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { asCohort } from '#server/readers.ts';

export interface LearnerGrades {
  /**
   * One per assignment, or per exam if the learner shares no more. They go by the usual dates, as on the board, and not
   * by the learner's own. A secret one's `assignment` and `kata` are empty.
   */
  grades: readonly Grade[];
  /** The IANA name of the cohort's zone. */
  zone: string;
}

/** Null if they have no grades in the cohort. `known` is the course, if the caller has read it. */
export async function selectLearnerGrades(place: LearnerPlace, known?: Course): Promise<LearnerGrades | null> {
  const { course, learners } = await readGrades(asCohort(place.cohort.id), [place.id], { course: known });
  const grades = learners.get(place.id)?.grades.filter(({ hidden }) => !hidden);
  if (grades === undefined) return null;
  const listed = grades.map((grade) => ({ grade, assignment: findAssignment(course, grade.assignment)! }));
  const shown = place.own ? await keepingSecrets(listed, course, place) : listed;
  const inOrder = shown.toSorted((one, other) => byDate(one.assignment, other.assignment));
  return { grades: inOrder.map(({ grade }) => grade), zone: course.zone };
}

interface Listed {
  grade: Grade;
  assignment: Assignment;
}

/** The secret ones come last. Among equal dates, the course's own order would tell where their katas stand. */
async function keepingSecrets(listed: readonly Listed[], course: Course, { id, cohort }: LearnerPlace) {
  const enrolments = await readEnrolments(asCohort(cohort.id), course.zone, [id]);
  const learner = enrolments.get(id);
  const nowMs = now().getTime();
  const isKnown = ({ assignment }: Listed): boolean =>
    learner !== undefined && knowsKata(assignment, course, learner, nowMs);
  const secret = listed
    .filter((one) => !isKnown(one))
    .map(({ grade, assignment }) => {
      const title = learner ? shownTitle(assignment, course, learner, nowMs) : 'An assignment';
      return { grade: withoutKata(grade, title), assignment };
    });
  return [...listed.filter(isKnown).toSorted((one, other) => byKata(one.assignment, other.assignment)), ...secret];
}

const withoutKata = (grade: Grade, title: string): Grade => ({
  ...grade,
  assignment: '',
  kata: '',
  title,
  shares: null,
  adjustments: grade.adjustments.map((one) => ({ ...one, assignment: '' })),
});
