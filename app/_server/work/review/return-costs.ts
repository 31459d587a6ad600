/** What returning a text would do to its writer's points. */
import { gradesOf } from '#content/course/grade.ts';
import { totalOf } from '#content/course/points.ts';
import type { InstructorReview, WorkItem } from '#content/standing/work.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import { readEnrolments } from '#domain/work/access/enrolments.ts';
import { readWork } from '#domain/work/standing/graded-work.ts';
import { readVersions } from '#domain/work/standing/versions.ts';
import { database } from '#server/database.ts';
import { asCohort } from '#server/readers.ts';
import type { CohortView, WritingDetail } from '../writing/queries.ts';

/** The points for a cohort's homework on the text's kata. */
export interface ReturnCost {
  /** The cohort's name. */
  cohort: string;
  before: number;
  after: number;
  outOf: number;
  /** Set if some of the points follow the marks. The figures leave those out. */
  byMarks?: true;
}

/** One for each of the reviewer's cohorts whose homework may depend on the text, and in which the writer has a grade. */
export async function listReturnCosts(writing: WritingDetail): Promise<ReturnCost[]> {
  if (!writing.may.review) return [];
  const cohorts = writing.cohorts.filter(({ id }) => writing.kind === 'explanation' || writing.pointsIn.includes(id));
  const costs = await Promise.all(cohorts.map((cohort) => costIn(cohort, writing)));
  return costs.filter((cost) => cost !== null);
}

async function costIn(
  { id, name }: CohortView,
  { id: textId, writerId, kata, markedIn }: WritingDetail,
): Promise<ReturnCost | null> {
  const course = await readCourse(database(), id);
  if (!course.assignments.some((one) => one.kata === kata && !one.supervised)) return null;
  const enrolments = await readEnrolments(asCohort(id), course.zone, [writerId]);
  const enrolment = enrolments.get(writerId);
  if (enrolment === undefined || enrolment.examsOnly) return null;
  const versions = await readVersions(asCohort(id), [writerId]);
  const work = (await readWork(versions, [{ course, enrolments }])).get(writerId) ?? [];
  const review: InstructorReview = {
    outcome: 'returned',
    cohortIds: [id],
    at: now(),
    by: { kind: 'instructor' },
  };
  const returned = work.map((item) =>
    item.kind !== 'submission' && item.id === textId ? { ...item, reviews: [...item.reviews, review] } : item,
  );
  const byMarks = markedIn.includes(id);
  const gradesFor = (items: readonly WorkItem[]) =>
    gradesOf(items, course, enrolment, review.at.getTime()).filter(
      (grade) => grade.kata === kata && !grade.exam && !(byMarks && grade.marked),
    );
  const before = gradesFor(work);
  const outOf = before.reduce((sum, grade) => sum + grade.outOf, 0);
  return {
    cohort: name,
    before: totalOf(before),
    after: totalOf(gradesFor(returned)),
    outOf,
    ...(byMarks && { byMarks }),
  };
}
