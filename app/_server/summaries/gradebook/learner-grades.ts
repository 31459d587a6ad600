/** One learner's row of the gradebook, for their page. */
import { findAssignment, type Course } from '#content/course/course.ts';
import { knowsKata, shownTitle } from '#content/course/exam.ts';
import type { Grade } from '#content/course/grade.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import { now } from '#domain/clock.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { asCohort } from '#server/readers.ts';

export interface LearnerGrades {
  /** One per assignment, or per exam if the learner shares no more. A secret one's `assignment` and `kata` are empty. */
  grades: readonly Grade[];
  /** The IANA name of the cohort's zone. */
  zone: string;
}

/** Null if they have no grades in the cohort. `known` is the course, if the caller has read it. */
export async function selectLearnerGrades(place: LearnerPlace, known?: Course): Promise<LearnerGrades | null> {
  const { course, learners } = await readGrades(asCohort(place.cohort.id), [place.id], { course: known });
  const grades = learners.get(place.id)?.grades.filter(({ hidden }) => !hidden);
  if (grades === undefined) return null;
  return { grades: place.own ? await keepingSecrets(grades, course, place) : grades, zone: course.zone };
}

/** The course's own order would give a kata away too, because it follows the catalogue and the ids. */
async function keepingSecrets(grades: readonly Grade[], course: Course, { id, cohort }: LearnerPlace) {
  const enrolments = await readEnrolments(asCohort(cohort.id), course.zone, [id]);
  const learner = enrolments.get(id);
  const nowMs = now().getTime();
  const isKnown = (grade: Grade): boolean =>
    learner !== undefined && knowsKata(findAssignment(course, grade.assignment)!, course, learner, nowMs);
  const inOrder = grades.toSorted(
    (one, other) => (one.dueMs ?? 0) - (other.dueMs ?? 0) || one.title.localeCompare(other.title),
  );
  const secret = inOrder.filter((grade) => !isKnown(grade));
  const titleOf = (grade: Grade): string =>
    learner ? shownTitle(findAssignment(course, grade.assignment)!, course, learner, nowMs) : 'An assignment';
  return [
    ...inOrder.filter(isKnown).toSorted((one, other) => rankOf(one) - rankOf(other)),
    ...secret.map((grade) => withoutKata(grade, titleOf(grade))),
  ];
}

const withoutKata = (grade: Grade, title: string): Grade => ({
  ...grade,
  assignment: '',
  kata: '',
  title,
  shares: null,
  adjustments: grade.adjustments.map((one) => ({ ...one, assignment: '' })),
});

/** The cohort's own katas follow ours. */
const rankOf = ({ kata }: Grade): number =>
  isOwnKata(kata) ? publicKatas.all.length : publicKatas.all.findIndex(({ slug }) => slug === kata);
