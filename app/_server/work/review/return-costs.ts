/** What returning a text would do to its writer's points. */
import { gradesOf } from '#content/course/grade.ts';
import type { InstructorReview, WorkItem } from '#content/standing/work.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/grade/read-course.ts';
import { readEnrolments } from '#domain/grade/read-enrolments.ts';
import { readWork } from '#domain/grade/read-work.ts';
import { readVersions } from '#domain/grade/rows-by-learner.ts';
import { database } from '#server/database.ts';
import type { WritingDetail } from '../writing/queries.ts';
import type { CohortView } from '../writing/text-cohorts.ts';

/** The points for the text's kata in one cohort. */
export interface ReturnCost {
  /** The cohort's name. */
  cohort: string;
  before: number;
  after: number;
  outOf: number;
}

/** One for each of the reviewer's cohorts that sets the kata but not as an exam, and in which the writer has a grade. */
export async function listReturnCosts(writing: WritingDetail): Promise<ReturnCost[]> {
  if (!writing.may.review) return [];
  const costs = await Promise.all(writing.cohorts.map((cohort) => costIn(cohort, writing)));
  return costs.filter((cost) => cost !== null);
}

async function costIn(
  { id, name }: CohortView,
  { id: textId, writerId, kata }: WritingDetail,
): Promise<ReturnCost | null> {
  const course = await readCourse(database(), id);
  if (!course.katas.some((set) => set.kata === kata && !set.exam)) return null;
  const enrolment = (await readEnrolments(database(), { id, zone: course.zone }, [writerId])).get(writerId);
  if (enrolment === undefined || enrolment.examsOnly) return null;
  const work = (await readWork(database(), await readVersions(database(), [writerId]), course)).get(writerId) ?? [];
  const review: InstructorReview = {
    outcome: 'returned',
    cohortIds: [id],
    at: now(),
    by: { kind: 'instructor', name: '' },
  };
  const returned = work.map((item) =>
    item.kind !== 'submission' && item.id === textId ? { ...item, reviews: [...item.reviews, review] } : item,
  );
  const gradeOf = (items: readonly WorkItem[]) =>
    gradesOf(items, course, enrolment, review.at.getTime()).find((grade) => grade.kata === kata)!;
  const { points, outOf } = gradeOf(work);
  return { cohort: name, before: points, after: gradeOf(returned).points, outOf };
}
