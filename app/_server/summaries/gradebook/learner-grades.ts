/** One learner's row of the gradebook, for their page. */
import { catalogue } from '#content/catalogue.ts';
import { findAssignment, type Course } from '#content/course/course.ts';
import { knowsKata } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import { readEnrolments } from '#domain/grade/read-enrolments.ts';
import { readGrades } from '#domain/grade/read-grades.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';

export interface LearnerGrades {
  /** One per assignment, or per exam if the learner shares no more. A secret exam's `assignment` and `kata` are empty. */
  grades: readonly Grade[];
  /** The IANA name of the cohort's zone. */
  zone: string;
}

/** Null if they have no grades in the cohort. `known` is the course, if the caller has read it. */
export async function selectLearnerGrades(place: LearnerPlace, known?: Course): Promise<LearnerGrades | null> {
  const { course, learners } = await readGrades(database(), place.cohort.id, [place.id], { course: known });
  const grades = learners.get(place.id)?.grades.filter(({ hidden }) => !hidden);
  if (grades === undefined) return null;
  return { grades: place.own ? await keepingSecrets(grades, course, place) : grades, zone: course.zone };
}

/** The course's own order would give a kata away too, because it follows the catalogue and the ids. */
async function keepingSecrets(grades: readonly Grade[], course: Course, { id, cohort }: LearnerPlace) {
  const enrolments = await readEnrolments(database(), { id: cohort.id, zone: course.zone }, [id]);
  const learner = enrolments.get(id) ?? { sittings: [] };
  return grades
    .map((grade) => (knowsKata(findAssignment(course, grade.assignment)!, learner) ? grade : withoutKata(grade)))
    .toSorted(
      (one, other) =>
        rankOf(one) - rankOf(other) || (one.dueMs ?? 0) - (other.dueMs ?? 0) || one.title.localeCompare(other.title),
    );
}

const withoutKata = (grade: Grade): Grade => ({
  ...grade,
  assignment: '',
  kata: '',
  adjustments: grade.adjustments.map((one) => ({ ...one, assignment: '' })),
});

const rankOf = ({ kata }: Grade): number =>
  kata === '' ? catalogue.length : catalogue.findIndex(({ slug }) => slug === kata);
