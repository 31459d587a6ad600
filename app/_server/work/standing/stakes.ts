/** What one kata's pages say about a learner's points. */
import { gradesOf } from '#content/course/grade.ts';
import { now } from '#domain/clock.ts';
import { ownCoursesOf, setting } from '#server/cohorts/assignment/own-course.ts';
import { isWorthShowing, stakeOf, type Stake } from '#server/cohorts/assignment/stake.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectKataWork } from './work.ts';

/** One per cohort that gives the kata points. Unless a cohort sets it, this reads only the page's memberships. */
export async function listStakes(learner: Actor, kata: string): Promise<Stake[]> {
  const all = ownCoursesOf(await listOwnMemberships(learner.id));
  const courses = setting(all, kata);
  if (courses.length === 0) return [];
  const { work, attempts } = await selectKataWork(learner, kata);
  const reader = { inSeveral: all.length > 1, attempts, nowMs: now().getTime() };
  const stakes = courses.map((course) => {
    const grade = gradesOf(work, course, course.enrolment, reader.nowMs).find((one) => one.kata === kata)!;
    return stakeOf(grade, course, reader);
  });
  return stakes.filter(isWorthShowing);
}
