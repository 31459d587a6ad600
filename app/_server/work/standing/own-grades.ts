/** What one kata's pages say about a learner's points. */
import { now } from '#domain/clock.ts';
import { assignmentsOn } from '#domain/work/access/own-courses.ts';
import { readOwnWork } from '#domain/work/standing/learner-work.ts';
import { isWorthShowing, ownGradesOf, type OwnGrade } from '#server/cohorts/assignment/own-grade.ts';
import { listOwnCourses } from '#server/cohorts/cohort/own-memberships.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** One per assignment that gives the kata points. Unless a cohort sets it, this reads only the page's memberships. */
export async function listOwnGrades(learner: Actor, kata: string): Promise<OwnGrade[]> {
  const courses = await listOwnCourses(learner.id);
  if (assignmentsOn(courses, kata).length === 0) return [];
  const [work, known] = await Promise.all([readOwnWork(asViewer(learner), kata), selectKata(learner, kata)]);
  const grades = ownGradesOf(courses, work, now().getTime(), known ? [known] : []);
  return grades.filter((grade) => grade.kata === kata && isWorthShowing(grade));
}
