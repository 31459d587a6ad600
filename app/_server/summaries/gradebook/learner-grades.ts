/** One learner's row of the gradebook, for their page. */
import type { Grade } from '#content/course/grade.ts';
import { readGrades } from '#domain/grade/read-grades.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { database } from '#server/database.ts';

export interface LearnerGrades {
  /** One per set kata, or per exam if the learner shares no more. */
  grades: readonly Grade[];
  /** The IANA name of the cohort's zone. */
  zone: string;
}

/** Null if they have no grades in the cohort. */
export async function selectLearnerGrades({ id, cohort }: LearnerPlace): Promise<LearnerGrades | null> {
  const { course, learners } = await readGrades(database(), cohort.id, [id]);
  const learner = learners.get(id);
  return learner ? { grades: learner.grades.filter(({ hidden }) => !hidden), zone: course.zone } : null;
}
